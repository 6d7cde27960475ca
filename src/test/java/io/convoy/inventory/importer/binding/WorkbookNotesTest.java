package io.convoy.inventory.importer.binding;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WorkbookNotesTest {
    private static final String HEADER = "cluster,kind,version,provider,region,rack,nodes\n";

    @Test
    void skippedSheetsAndMergedCountsAreReported() {
        byte[] file = TestWorkbooks.write(
                new TestWorkbooks.Sheet(
                        "Fleet",
                        "visible",
                        HEADER + "bus_x000D_,kafka,3.6.0,aws,r,a,2\nbus,kafka,3.6.0,aws,r,b,",
                        "G2:G3"),
                new TestWorkbooks.Sheet("Old", "hidden", HEADER + "old,kafka,2.8.0,aws,r,a,3", ""),
                new TestWorkbooks.Sheet("Hosts", "visible", "h1\nh2", ""));

        InventoryReader.ReadResult result = new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(
                        new ImportSources(List.of(new SourceFile("", file)), Optional.empty(), Optional.empty()),
                        "fleet");

        assertThat(result.fleet().clusters())
                .extracting(SampleSourcesTest::sketch)
                .containsExactly("bus kafka 3.6.0 aws/r 4");
        assertThat(result.report().ignored())
                .containsExactly("line 1: sheet 'Old' is hidden", "line 1: sheet 'Hosts' has no columns of clusters");
        assertThat(result.report().guessed()).anyMatch(note -> note.contains("merged cells G2:G3"));
    }
}

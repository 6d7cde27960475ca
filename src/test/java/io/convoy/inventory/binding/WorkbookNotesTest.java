package io.convoy.inventory.binding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.ByteSize;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

class WorkbookNotesTest {
    private static final String HEADER = row("cluster,kind,version,provider,region,rack,nodes");

    @Test
    void skippedSheetsAndMergedCountsAreReported() throws IOException {
        byte[] file = zip(Map.of(
                "xl/workbook.xml",
                        "<workbook><sheet name='Fleet' id='a'/><sheet name='Old' state='hidden' id='b'/><sheet name='Hosts' id='c'/></workbook>",
                "xl/_rels/workbook.xml.rels",
                        Stream.of("a", "b", "c")
                                .map(id -> "<Relationship Id='" + id + "' Target='worksheets/" + id + ".xml'/>")
                                .collect(joining("", "<Relationships>", "</Relationships>")),
                "xl/worksheets/a.xml",
                        sheet(HEADER + row("bus_x000D_,kafka,3.6.0,aws,r,a,2") + row("bus,kafka,3.6.0,aws,r,b,")
                                + "<mergeCell ref='G2:G3'/>"),
                "xl/worksheets/b.xml", sheet(HEADER + row("old,kafka,2.8.0,aws,r,a,3")),
                "xl/worksheets/c.xml", sheet(row("h1") + row("h2"))));

        InventoryReader.ReadResult result = new InventoryReader(ByteSize.parse("1MiB"))
                .readWithReport(
                        new ImportSources(List.of(new SourceFile("", file)), Optional.empty(), Optional.empty()),
                        "fleet");

        assertThat(result.fleet().clusters())
                .extracting(SampleSourcesTest::sketch)
                .containsExactly("bus kafka 3.6.0 aws/r 4");
        assertThat(result.ignoredItems())
                .containsExactly("line 1: sheet 'Old' is hidden", "line 1: sheet 'Hosts' has no columns of clusters");
        assertThat(result.report().guessed()).anyMatch(note -> note.contains("merged cells G2:G3"));
    }

    private static String row(String cells) {
        return Stream.of(cells.split(",", -1))
                .map(cell -> "<c t='inlineStr'><t>" + cell + "</t></c>")
                .collect(joining("", "<row>", "</row>"));
    }

    private static String sheet(String content) {
        return "<worksheet>" + content + "</worksheet>";
    }

    private static byte[] zip(Map<String, String> parts) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, String> part : parts.entrySet()) {
                zip.putNextEntry(new ZipEntry(part.getKey()));
                zip.write(part.getValue().getBytes(UTF_8));
            }
        }
        return bytes.toByteArray();
    }
}

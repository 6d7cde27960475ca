package io.convoy.program.rules.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.Json;
import io.convoy.program.rules.model.Program;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramFileTest {

    private static final String WAVES = "waves: [{name: one, clusters: [a]}]\n";
    private static final Program STORED = ProgramSerializer.parse(WAVES + """
            deadline: 2031-12-01
            cutovers: [{cluster: a, date: 2031-05-01T10:00, committed: true}]
            freezes: [{name: sale-1, calendar: sale, timeZone: UTC, from: 2031-11-28, to: 2031-11-29}]
            windows: [{name: nights, calendar: nights, timeZone: UTC, spans: ["2031-01-01T20:00/2031-01-02T04:00"]}]
            """);
    private static final ProgramFile CURRENT = new ProgramFile(STORED, ProgramEntry.listDigests(STORED));

    @Test
    void aFileKeepsWhatItNeverHad() {
        assertThat(ProgramSerializer.toJson(ProgramSerializer.parseFile(WAVES).applyTo(CURRENT)))
                .isEqualTo(ProgramSerializer.toJson(STORED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deadline", "cutovers", "freezes", "windows"})
    void aDownloadRemovesTheLastEntryOfASection(String section) {
        ObjectNode download = (ObjectNode) Json.parse(ProgramSerializer.formatJsonFile(CURRENT));
        assertThat(download.remove(section)).isNotNull();
        ProgramFile file = ProgramSerializer.parseFile(download.toString());

        assertThat(file.applyTo(CURRENT)).isEqualTo(file.program());
        assertThat(file.listOwnEntries(CURRENT)).isEmpty();
    }

    @Test
    void aDownloadKeepsWhatWasSetAfterIt() {
        Program earlier = STORED.withDeadline(Optional.empty());
        String download = ProgramSerializer.formatYamlFile(new ProgramFile(earlier, ProgramEntry.listDigests(earlier)));

        assertThat(ProgramSerializer.parseFile(download).applyTo(CURRENT).deadline())
                .isEqualTo(STORED.deadline());
    }

    @Test
    void whatAFileHasSetEndsWithAFileThatOmitsIt() {
        ProgramFile setByFile = new ProgramFile(STORED, Set.of());
        ProgramFile file = ProgramSerializer.parseFile(WAVES);

        assertThat(ProgramSerializer.formatYamlFile(setByFile)).isEqualTo(ProgramSerializer.toYaml(STORED));
        assertThat(file.applyTo(setByFile)).isEqualTo(file.program());
    }
}

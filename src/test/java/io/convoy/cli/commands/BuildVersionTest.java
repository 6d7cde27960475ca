package io.convoy.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildVersionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            43d9e977                | false        | convoy 1.2.3 (commit 43d9e977)
            43d9e977                | true         | convoy 1.2.3 (commit 43d9e977, modified)
            ${git.commit.id.abbrev} | ${git.dirty} | convoy 1.2.3 (commit unknown)
            """)
    void theVersionNamesTheCommitIfTheBuildKnewIt(String commit, String dirty, String expected) {
        Properties build = new Properties();
        build.putAll(Map.of("version", "1.2.3", "commit", commit, "dirty", dirty));

        assertThat(BuildVersion.describe(build)).isEqualTo(expected);
    }
}

package io.convoy.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.cli.commands.CliRunner.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mistakes that {@code convoy sandbox} reports before it starts a server. */
class SandboxCommandTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--speed=0 | --speed",
                "--weeks=-1 | --weeks",
                "--port=70000 | --port",
                "--empty --weeks=2 | --empty",
                "--set=quarkus.datasource.jdbc.url=x | its own database",
                "--set=quarkus.flyway.jdbc-url=x | its own database",
                "--set=convoy.home=x | its own database",
                "--set=%prod.convoy.home=x | its own database"
            })
    void aWrongOptionIsNamed(String options, String message) {
        CommandOutput output = CliRunner.runWithoutServer(("sandbox " + options).split(" "));

        assertThat(output.exitCode()).isEqualTo(2);
        assertThat(output.err().lines().findFirst().orElseThrow()).contains(message);
    }

    @Test
    void aMistakeInTheInventoryIsLocated(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("fleet.yaml"),
                Files.readString(Path.of("inventory/demo.yaml")).replaceFirst("version:", "verison:"));

        CommandOutput output = CliRunner.runWithoutServer("sandbox", "--inventory=" + file);

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.err()).contains("verison", "line");
    }

    @Test
    void anInventoryWithoutClustersIsRefused(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("fleet.yaml"), "{apiVersion: convoy/v1, kind: Inventory, fleet: none, clusters: []}");

        CommandOutput output = CliRunner.runWithoutServer("sandbox", "--inventory=" + file);

        assertThat(output.exitCode()).isEqualTo(1);
        assertThat(output.err()).containsIgnoringCase("cluster");
    }
}

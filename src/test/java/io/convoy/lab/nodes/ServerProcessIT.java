package io.convoy.lab.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.ServerLaunch;
import io.convoy.lab.servers.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Launches a process that only waits. */
@Tag("release")
class ServerProcessIT {

    // The shell uses the marker, which is at the position where a JVM expects it, as its own name.
    private static final ServerCommand WAITING =
            new ServerCommand(List.of("/bin/sh", "-c", "while :; do sleep 1; done"), List.of(), Map.of());

    /** No lab gives this address to a server. */
    private static final String UNUSED_ADDRESS = "127.253.0.1";

    @TempDir
    Path temporary;

    private LabNodeDirectory directory = new LabNodeDirectory(Path.of("unset", "unset"));
    private ServerProcess process = new ServerProcess(directory);

    @BeforeEach
    void prepare() {
        directory = new LabNodeDirectory(temporary.resolve("orders").resolve("orders-1"));
        directory.create();
        process = new ServerProcess(directory);
    }

    @AfterEach
    void end() {
        process.kill();
    }

    @Test
    void aSecondStartFindsTheFirst() {
        ProcessHandle first = process.start(WAITING, 1);
        ProcessHandle second = new ServerProcess(directory).start(WAITING, 1);

        assertThat(second).isEqualTo(first);
    }

    @Test
    void aServerRunsInItsOwnSession() throws Exception {
        ProcessHandle started = process.start(WAITING, 1);

        String status = Files.readString(Path.of("/proc/" + started.pid() + "/stat"));
        String session = status.substring(status.lastIndexOf(')') + 2).split(" ", -1)[3];
        assertThat(session).isEqualTo(Long.toString(started.pid()));
    }

    @Test
    void aProcessWhoseStarterDiedBeforeRecordingItIsFoundByItsMarker() {
        ProcessHandle started = process.start(WAITING, 1);
        ServerLaunch launch = process.lastLaunch().orElseThrow();
        LabFiles.writeAtomically(
                directory.launchFile(), new ServerLaunch(launch.id(), launch.mark(), 1, false, false, null));

        assertThat(new ServerProcess(directory).findHandle()).hasValue(started);
    }

    @Test
    void aLaunchThatNeverRecordedItsProcessIsVoided() {
        ServerLaunch lost = ServerLaunch.prepare(directory.label(), 1);
        LabFiles.writeAtomically(directory.launchFile(), lost);

        process.start(WAITING, 2);

        assertThat(directory.pidFileOf(lost)).hasContent("void");
        assertThat(process.lastLaunch())
                .hasValueSatisfying(launch -> assertThat(launch.id()).isNotEqualTo(lost.id()));
    }

    /** The start returns as soon as it has seen the process, so either it or the wait notices the death. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aProcessThatDiesBeforeItIsReadyIsReportedWithItsLastOutput(int lifetimeSeconds) {
        String script = "sleep " + lifetimeSeconds + "; echo no such option >&2; exit 3";
        ServerCommand failing = new ServerCommand(List.of("/bin/sh", "-c", script), List.of(), Map.of());
        LabNode node = new LabNode(
                new NodeDescription("orders", "orders-1", "dc1", "a", UNUSED_ADDRESS, "5.0.9", Map.of()), directory);

        assertThatThrownBy(() -> {
                    process.start(failing, 1);
                    node.awaitReady(Duration.ofMinutes(1));
                })
                .isInstanceOf(LabException.class)
                .hasMessageContaining("no such option")
                .hasMessageNotContaining("was not ready after");
    }

    @Test
    void aFrozenProcessIsKilledToo() {
        process.start(WAITING, 1);
        process.freeze();

        process.kill();

        assertThat(process.awaitExit(Duration.ZERO)).isTrue();
        assertThat(process.lastLaunch())
                .hasValueSatisfying(launch -> assertThat(launch.stopAsked()).isTrue());
    }
}

package io.convoy.lab.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class RecordedProcessTest {

    private final RecordedProcess self = RecordedProcess.current();

    @Test
    void aRunningProcessIsFoundByItsIdAndStart() {
        assertThat(self.findHandle()).hasValue(ProcessHandle.current());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessThatWasRecordedBeforeTheClockWasSetIsStillFound() {
        RecordedProcess recorded = new RecordedProcess(self.pid(), self.startedAtMillis() - 60_000, self.kernelStart());

        assertThat(recorded.isAlive()).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anotherProcessWithTheSameIdIsNotMistakenForTheRecordedOne() throws IOException {
        Process later = new ProcessBuilder("cat").start();
        String laterStart = RecordedProcess.of(later.toHandle()).kernelStart();
        later.destroy();

        assertThat(new RecordedProcess(self.pid(), self.startedAtMillis(), laterStart).isAlive())
                .isFalse();
    }

    @Test
    void aRecordWithoutTheKernelsStartIsComparedByItsTime(@TempDir Path directory) {
        Path file = directory.resolve("owner.json");
        LabFiles.writeAtomically(file, Map.of("pid", self.pid(), "startedAtMillis", self.startedAtMillis()));
        RecordedProcess earlier = new RecordedProcess(self.pid(), self.startedAtMillis() - 60_000, null);

        assertThat(LabFiles.read(file, RecordedProcess.class).orElseThrow().isAlive())
                .isTrue();
        assertThat(earlier.isAlive()).isFalse();
    }
}

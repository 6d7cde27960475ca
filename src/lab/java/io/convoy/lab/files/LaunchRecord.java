package io.convoy.lab.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Stores a node's last launch in the node's directory, and completes it with the pid that the launched process writes
 * itself.
 */
public final class LaunchRecord {

    private static final String VOID = "void";

    private final NodeDirectory directory;

    public LaunchRecord(NodeDirectory directory) {
        this.directory = directory;
    }

    /** Returns the node's last launch, including its process if the pid is known by now. */
    public Optional<Launch> last() {
        return StoredFile.read(directory.launch(), Launch.class).map(this::withProcess);
    }

    public void write(Launch launch) {
        StoredFile.replace(directory.launch(), launch);
    }

    public void noteReady() {
        last().filter(launch -> !launch.ready()).map(Launch::seenReady).ifPresent(this::write);
    }

    /** Records that a stop was requested, so that a dead process no longer counts as a failure. */
    public void noteStopAsked() {
        last().filter(launch -> !launch.stopAsked()).map(Launch::toBeStopped).ifPresent(this::write);
    }

    /** Adds the process to a launch whose launcher died before it could store the pid. */
    public Launch withProcess(Launch launch) {
        if (launch.process() != null) {
            return launch;
        }
        return StoredFile.read(directory.processIdOf(launch))
                .map(String::strip)
                .filter(text -> !text.isEmpty() && !text.equals(VOID))
                .flatMap(text -> RecordedProcess.living(Long.parseLong(text)))
                .filter(process -> process.info().commandLine().orElse("").contains(launch.mark()))
                .map(process -> launch.runningAs(RecordedProcess.of(process)))
                .orElse(launch);
    }

    /**
     * Prevents a process of this launch from starting later, by creating the pid file that the process would create.
     *
     * @return false if such a process has already started and is alive
     */
    public boolean settle(Launch launch) {
        if (launch.process() != null) {
            return true;
        }
        try {
            Files.writeString(directory.processIdOf(launch), VOID, StandardOpenOption.CREATE_NEW);
            return true;
        } catch (FileAlreadyExistsException e) {
            return withProcess(launch).process() == null;
        } catch (IOException e) {
            throw new UncheckedIOException("Could not void a launch of " + directory.label(), e);
        }
    }
}

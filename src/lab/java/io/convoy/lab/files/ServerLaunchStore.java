package io.convoy.lab.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Stores the record of the last attempt to start a test server, in that server's directory. If the record has no pid
 * yet, the pid is read from the file that the started process writes itself.
 */
public final class ServerLaunchStore {

    /** The text that is written to the pid file, in place of a pid, to cancel a launch. */
    private static final String CANCELLED_MARKER = "void";

    private final LabNodeDirectory directory;

    public ServerLaunchStore(LabNodeDirectory directory) {
        this.directory = directory;
    }

    /** Returns the node's last launch, including its process if the pid is known by now. */
    public Optional<ServerLaunch> findLast() {
        return LabFiles.read(directory.launchFile(), ServerLaunch.class).map(this::resolveProcess);
    }

    public void write(ServerLaunch launch) {
        LabFiles.writeAtomically(directory.launchFile(), launch);
    }

    public void recordReady() {
        findLast()
                .filter(launch -> !launch.ready())
                .map(ServerLaunch::markReady)
                .ifPresent(this::write);
    }

    /** Records that a stop was requested, so that a dead process no longer counts as a failure. */
    public void recordStopRequested() {
        findLast()
                .filter(launch -> !launch.stopAsked())
                .map(ServerLaunch::markStopRequested)
                .ifPresent(this::write);
    }

    /**
     * Fills in the missing process of a launch record from the server's pid file, if that file names a live process.
     * Otherwise it returns the record unchanged. This recovers a server whose launching process died before it could
     * store the pid.
     */
    public ServerLaunch resolveProcess(ServerLaunch launch) {
        if (launch.process() != null) {
            return launch;
        }
        return LabFiles.read(directory.pidFileOf(launch))
                .map(String::strip)
                .filter(text -> !text.isEmpty() && !text.equals(CANCELLED_MARKER))
                .flatMap(text -> RecordedProcess.findLiveProcess(Long.parseLong(text)))
                .filter(process -> process.info().commandLine().orElse("").contains(launch.mark()))
                .map(process -> launch.withProcess(RecordedProcess.of(process)))
                .orElse(launch);
    }

    /**
     * Cancels an attempt to start a server whose process has not appeared yet. The launch script exits if the attempt's
     * pid file already exists, so this method creates that file.
     *
     * @return false if the process has already started and is alive
     */
    public boolean preventLateStart(ServerLaunch launch) {
        if (launch.process() != null) {
            return true;
        }
        try {
            Files.writeString(directory.pidFileOf(launch), CANCELLED_MARKER, StandardOpenOption.CREATE_NEW);
            return true;
        } catch (FileAlreadyExistsException e) {
            return resolveProcess(launch).process() == null;
        } catch (IOException e) {
            throw new UncheckedIOException("Could not cancel a launch of " + directory.label(), e);
        }
    }
}

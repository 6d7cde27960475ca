package io.convoy.lab.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Identifies a process by pid and start time, because the operating system reuses pids.
 *
 * @param startedAtMillis the start time that the operating system reports, in epoch milliseconds
 */
public record RecordedProcess(long pid, long startedAtMillis) {

    // Two readings of one process's start time may differ by this much. Each JVM computes start times from its own
    // reading of the boot time, which moves when the clock is adjusted.
    private static final long TOLERANCE_MILLIS = 2_000;

    static RecordedProcess of(ProcessHandle process) {
        Instant startTime = process.info().startInstant().orElse(Instant.EPOCH);
        return new RecordedProcess(process.pid(), startTime.toEpochMilli());
    }

    public static RecordedProcess current() {
        return of(ProcessHandle.current());
    }

    public boolean isAlive() {
        return findHandle().isPresent();
    }

    /** Returns a handle to this process if it is still running. */
    public Optional<ProcessHandle> findHandle() {
        return findLiveProcess(pid).filter(this::hasSameStartTime);
    }

    private boolean hasSameStartTime(ProcessHandle process) {
        return Math.abs(of(process).startedAtMillis() - startedAtMillis) <= TOLERANCE_MILLIS;
    }

    /** Returns the process with the given pid if it is running or suspended. A zombie process does not count. */
    static Optional<ProcessHandle> findLiveProcess(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(process -> !isZombie(pid));
    }

    private static boolean isZombie(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try (Stream<Path> threads = Files.list(process.resolve("task"))) {
            String status = Files.readString(process.resolve("stat"));
            char state = status.charAt(status.lastIndexOf(')') + 2);
            // Linux reports state Z (zombie) as soon as the main thread has exited, while other threads may still hold
            // the process's ports. So the process counts as dead only when no other thread is left.
            return (state == 'Z' || state == 'X') && threads.count() <= 1;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}

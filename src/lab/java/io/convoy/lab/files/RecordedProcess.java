package io.convoy.lab.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a process by pid and start time, because the operating system reuses pids.
 *
 * @param startedAtMillis the start time that the operating system reports, in epoch milliseconds. It is compared only
 *     if there is no {@code kernelStart}, because each JVM computes it from its own reading of the boot time. That
 *     reading moves whenever the clock is set, for example after a virtual machine was suspended.
 * @param kernelStart Linux's boot id and the start in ticks since that boot, or null on other systems
 */
public record RecordedProcess(
        long pid, long startedAtMillis, @Nullable String kernelStart) {

    private static final long TOLERANCE_MILLIS = 2_000;
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");
    // Positions in /proc/PID/stat, counted from the first field after the command's name.
    private static final int STATE_FIELD = 0;
    private static final int START_TICKS_FIELD = 19;

    static RecordedProcess of(ProcessHandle process) {
        Instant startTime = process.info().startInstant().orElse(Instant.EPOCH);
        return new RecordedProcess(process.pid(), startTime.toEpochMilli(), readKernelStart(process.pid()));
    }

    private static @Nullable String readKernelStart(long pid) {
        try {
            return Files.readString(BOOT_ID).strip() + "/" + readStatField(pid, START_TICKS_FIELD);
        } catch (IOException e) {
            return null;
        }
    }

    private static String readStatField(long pid, int position) throws IOException {
        // The command's name can contain any byte, including spaces and parentheses.
        String stat = Files.readString(Path.of("/proc", Long.toString(pid), "stat"), StandardCharsets.ISO_8859_1);
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[position];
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
        RecordedProcess found = of(process);
        return kernelStart != null
                ? kernelStart.equals(found.kernelStart())
                : Math.abs(found.startedAtMillis() - startedAtMillis) <= TOLERANCE_MILLIS;
    }

    /** Returns the process with the given pid if it is running or suspended. A zombie process does not count. */
    static Optional<ProcessHandle> findLiveProcess(long pid) {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(process -> !isZombie(pid));
    }

    private static boolean isZombie(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            char state = readStatField(pid, STATE_FIELD).charAt(0);
            // Linux reports state Z (zombie) as soon as the main thread has exited, while other threads may still hold
            // the process's ports. So the process counts as dead only when no other thread is left.
            return (state == 'Z' || state == 'X') && threads.count() <= 1;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }
}

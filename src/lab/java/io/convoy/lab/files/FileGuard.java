package io.convoy.lab.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Locks a file or directory exclusively, across both threads and processes. The operating system releases the lock if
 * its holder dies. The lock is held on a hidden sibling file, so that the locked path itself can be deleted.
 */
public final class FileGuard {

    // An operating system lock belongs to the whole process, so threads need a separate lock.
    private static final ConcurrentMap<Path, ReentrantLock> AMONG_THREADS = new ConcurrentHashMap<>();

    private FileGuard() {}

    /** Waits for the lock and runs the action while holding it. The lock is not reentrant. */
    public static <T> T holding(Path guarded, Supplier<T> work) {
        Path file = guarded.toAbsolutePath().normalize();
        ReentrantLock lock = AMONG_THREADS.computeIfAbsent(file, unused -> new ReentrantLock());
        if (lock.isHeldByCurrentThread()) {
            throw new IllegalStateException("This thread already holds " + file);
        }
        lock.lock();
        try {
            return holdingAmongProcesses(file, work);
        } finally {
            lock.unlock();
        }
    }

    public static void holding(Path guarded, Runnable work) {
        holding(guarded, () -> {
            work.run();
            return true;
        });
    }

    private static <T> T holdingAmongProcesses(Path file, Supplier<T> work) {
        try (FileChannel channel = open(file)) {
            channel.lock();
            return work.get();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not lock " + file, e);
        }
    }

    private static FileChannel open(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Path lockFile = file.resolveSibling("." + file.getFileName() + ".lock");
        return FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}

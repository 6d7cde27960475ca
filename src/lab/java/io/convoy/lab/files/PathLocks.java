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
public final class PathLocks {

    // An operating system lock belongs to the whole process, so threads need a separate lock.
    private static final ConcurrentMap<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

    private PathLocks() {}

    /** Waits for the lock and runs the action while holding it. The lock is not reentrant. */
    public static <T> T withLock(Path path, Supplier<T> action) {
        Path file = path.toAbsolutePath().normalize();
        ReentrantLock lock = THREAD_LOCKS.computeIfAbsent(file, unused -> new ReentrantLock());
        if (lock.isHeldByCurrentThread()) {
            throw new IllegalStateException("This thread already holds " + file);
        }
        lock.lock();
        try {
            return withProcessLock(file, action);
        } finally {
            lock.unlock();
        }
    }

    public static void withLock(Path path, Runnable action) {
        withLock(path, () -> {
            action.run();
            return true;
        });
    }

    private static <T> T withProcessLock(Path file, Supplier<T> action) {
        try (FileChannel channel = openLockFile(file)) {
            channel.lock();
            return action.get();
        } catch (IOException e) {
            throw new UncheckedIOException("Could not lock " + file, e);
        }
    }

    private static FileChannel openLockFile(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Path lockFile = file.resolveSibling("." + file.getFileName() + ".lock");
        return FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}

package io.convoy.cli.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file lock that prevents two servers from sharing one {@code CONVOY_HOME}. The operating system releases it when the
 * process ends, even after a crash.
 */
public final class HomeLock implements AutoCloseable {

    private final FileChannel channel;

    private HomeLock(FileChannel channel) {
        this.channel = channel;
    }

    public static HomeLock acquire(ConvoyHome home) {
        Path path = home.ensureExists().directory().resolve("lock");
        try {
            FileChannel channel = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = tryLock(channel);
            if (lock == null) {
                channel.close();
                throw new IllegalStateException("Another Convoy is running with CONVOY_HOME=" + home.directory()
                        + ": stop it, or choose another CONVOY_HOME");
            }
            return new HomeLock(channel);
        } catch (IOException e) {
            throw new UncheckedIOException("CONVOY_HOME cannot be locked: " + path, e);
        }
    }

    private static @org.jspecify.annotations.Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("The lock of CONVOY_HOME did not close", e);
        }
    }
}

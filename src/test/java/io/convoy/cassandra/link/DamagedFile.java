package io.convoy.cassandra.link;

import io.convoy.cassandra.preflight.MoveRig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** An SSTable data file in which one byte is corrupted. Closing it restores the byte. */
public final class DamagedFile implements AutoCloseable {

    private final Path file;
    private final long at;

    private DamagedFile(Path file) {
        this.file = file;
        this.at = file.toFile().length() / 2;
        change();
    }

    /** Corrupts the keyspace's first data file on the given node. */
    public static DamagedFile of(MoveRig rig, String address, String keyspace) {
        Path data = Path.of(rig.link().storageService(address).dataDirectories().get(0)).resolve(keyspace);
        try (Stream<Path> files = Files.walk(data)) {
            return new DamagedFile(files.filter(path -> path.toString().endsWith("-Data.db"))
                    .sorted()
                    .findFirst()
                    .orElseThrow());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public String name() {
        return file.getFileName().toString();
    }

    /** Flips bits of one byte. A second call restores the original value. */
    private void change() {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(at);
            int before = bytes.read();
            bytes.seek(at);
            bytes.write(before ^ 0x55);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        change();
    }
}

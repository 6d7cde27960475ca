package io.convoy.cli.server;

import io.convoy.cli.demo.ConvoyJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** Shares the PostgreSQL binaries that {@code .ci/prepare-servers} has unpacked, because unpacking takes seconds. */
public final class UnpackedPostgres {
    private UnpackedPostgres() {}

    /** Copies the binaries, if they are prepared, into a home that has none. Otherwise the server unpacks its own. */
    public static void copyInto(ConvoyHome home) {
        Path source = new ConvoyHome(ConvoyJvm.findJar().resolveSibling("home")).postgresBinariesDirectory();
        Path target = home.postgresBinariesDirectory();
        if (Files.notExists(source) || Files.exists(target)) {
            return;
        }
        try (Stream<Path> files = Files.walk(source)) {
            home.ensureExists();
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        target.resolve(source.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES,
                        LinkOption.NOFOLLOW_LINKS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

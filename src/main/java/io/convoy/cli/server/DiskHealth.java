package io.convoy.cli.server;

import io.convoy.base.ByteSize;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * Reports the server as not ready when the disk of {@code CONVOY_HOME} is almost full, even if no write has failed yet.
 */
@Readiness
@Singleton
class DiskHealth implements HealthCheck {

    /** The free space required for readiness: enough for a few segments of PostgreSQL's write-ahead log. */
    static final ByteSize LEAST_FREE = ByteSize.parse("64MiB");

    private final Path home;

    DiskHealth(@ConfigProperty(name = "convoy.home", defaultValue = ".convoy") Path home) {
        this.home = home.toAbsolutePath();
    }

    @Override
    public HealthCheckResponse call() {
        return answer(free());
    }

    HealthCheckResponse answer(long free) {
        HealthCheckResponseBuilder answer = HealthCheckResponse.named("Disk").status(free >= LEAST_FREE.bytes());
        return answer.withData("directory", home.toString())
                .withData("free", new ByteSize(free).toString())
                .build();
    }

    private long free() {
        Path there = home;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        try {
            return Files.getFileStore(there).getUsableSpace();
        } catch (IOException e) {
            throw new UncheckedIOException("The disk of " + home + " cannot be read", e);
        }
    }
}

package io.convoy.audit;

import io.convoy.base.Actor;
import io.convoy.base.SecretReference;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Periodically signs the audit log's head and appends the checkpoint to a file, which a database administrator cannot
 * rewrite. Each checkpoint and each key change is also recorded in the audit log, so that subscribers keep copies
 * elsewhere.
 */
@ApplicationScoped
public class AuditCheckpoints {

    private static final String NOTED = "audit.checkpoint";
    private static final String SUBJECT = "audit";

    private final AuditLog log;
    private final Clock clock;
    private final Path directory;
    private final Optional<SecretReference> key;
    private Optional<AuditCheckpoint> noted = Optional.empty();

    AuditCheckpoints(AuditLog log, Clock clock, AuditConfig config) {
        this.log = log;
        this.clock = clock;
        this.directory = config.directory();
        this.key = config.key().map(SecretReference::new);
    }

    /** Returns a signed checkpoint of the log's current head. */
    public AuditCheckpoint now() {
        return key().sign(log.head(), clock.instant().truncatedTo(ChronoUnit.SECONDS));
    }

    private CheckpointKey key() {
        if (key.isPresent()) {
            return CheckpointKey.of(
                    key.get().readAsConfigured(System.getenv()), key.get().value());
        }
        makeDirectory();
        return CheckpointKey.in(directory.resolve("audit.key"));
    }

    @Scheduled(
            every = "{convoy.audit.checkpoint-every:10m}",
            identity = "audit-checkpoint",
            concurrentExecution = ConcurrentExecution.SKIP)
    synchronized void note() {
        long last = noted.map(AuditCheckpoint::sequence).orElse(0L);
        boolean hasGrown = log.list(last, 2, Optional.empty()).stream()
                .anyMatch(entry -> !entry.act().act().equals(NOTED));
        if (hasGrown) {
            AuditCheckpoint checkpoint = now();
            Optional<AuditCheckpoint> before = noted.or(this::lastInFile);
            write(checkpoint);
            QuarkusTransaction.requiringNew().run(() -> tell(checkpoint, before));
            noted = Optional.of(checkpoint);
        }
    }

    private void tell(AuditCheckpoint checkpoint, Optional<AuditCheckpoint> before) {
        before.filter(earlier -> !earlier.key().equals(checkpoint.key()))
                .ifPresent(earlier -> log.record(
                        Actor.CONVOY,
                        "audit.key-changed",
                        SUBJECT,
                        Map.of("from", earlier.key(), "to", checkpoint.key())));
        log.record(Actor.CONVOY, NOTED, SUBJECT, Map.of("checkpoint", checkpoint.toString()));
    }

    private Optional<AuditCheckpoint> lastInFile() {
        try (Stream<String> lines = Files.lines(file())) {
            return lines.reduce((earlier, later) -> later).map(AuditCheckpoint::parse);
        } catch (IOException | IllegalArgumentException e) {
            // The file does not exist yet or is corrupt. Verifying the log against the file reports corruption.
            return Optional.empty();
        }
    }

    private void write(AuditCheckpoint checkpoint) {
        makeDirectory();
        try {
            Files.writeString(
                    file(),
                    checkpoint + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND,
                    StandardOpenOption.DSYNC);
        } catch (IOException e) {
            throw new UncheckedIOException("The audit log's checkpoint cannot be written to " + directory, e);
        }
    }

    private Path file() {
        return directory.resolve("audit.checkpoints");
    }

    private void makeDirectory() {
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The directory for the audit log's checkpoints cannot be created: " + directory, e);
        }
    }
}

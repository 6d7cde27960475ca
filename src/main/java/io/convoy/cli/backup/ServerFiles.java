package io.convoy.cli.backup;

import io.convoy.cli.server.ConvoyHome;
import io.convoy.cli.server.HomeLock;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The directories in which a server keeps its state, if it is started with the same environment and working directory
 * as this command.
 */
record ServerFiles(ConvoyHome home, Path auditDirectory) {

    static final String AUDIT_KEY = "audit.key";
    static final String AUDIT_CHECKPOINTS = "audit.checkpoints";
    static final List<String> AUDIT_FILES = List.of(AUDIT_CHECKPOINTS, AUDIT_KEY);

    /**
     * Locates the server's directories from its settings.
     *
     * @throws IllegalStateException if the server uses an external database
     */
    static ServerFiles of(Map<String, String> environment) throws IOException {
        ConvoyHome home = ConvoyHome.of(environment);
        Path auditDirectory = findSetting("convoy.audit.directory", environment)
                .map(directory -> Path.of(directory).toAbsolutePath())
                .orElse(home.directory());
        if (environment.containsKey("QUARKUS_DATASOURCE_JDBC_URL")
                || System.getProperty("quarkus.datasource.jdbc.url") != null) {
            throw new IllegalStateException("QUARKUS_DATASOURCE_JDBC_URL names an external database, and this command"
                    + " handles only the embedded one. To back up, copy audit.checkpoints and audit.key from "
                    + auditDirectory
                    + ", then run pg_dump. To restore, stop all instances, run pg_restore into an empty"
                    + " database, put both files back, and start with CONVOY_RESTORED_FROM set to the time of the"
                    + " backup");
        }
        return new ServerFiles(home, auditDirectory);
    }

    /**
     * Finds a server setting without Quarkus, which only the {@code up} command starts. Like Quarkus, it tries the
     * system properties, the environment and {@code config/application.properties}, in that order.
     */
    private static Optional<String> findSetting(String name, Map<String, String> environment) throws IOException {
        Properties file = new Properties();
        Path path = Path.of("config", "application.properties");
        if (Files.exists(path)) {
            try (Reader text = Files.newBufferedReader(path)) {
                file.load(text);
            }
        }
        return Optional.ofNullable(System.getProperty(name))
                .or(() -> Optional.ofNullable(
                        environment.get(name.toUpperCase(Locale.ROOT).replace('.', '_'))))
                .or(() -> Optional.ofNullable(file.getProperty(name)));
    }

    /** Takes the lock on the server's data directory, which a server holds for as long as it runs. */
    HomeLock lock(String messageIfHeld) {
        home.ensureExists();
        try {
            return HomeLock.acquire(home);
        } catch (IllegalStateException e) {
            throw new IllegalStateException(messageIfHeld, e);
        }
    }
}

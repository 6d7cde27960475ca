package io.convoy.cli.commands;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.Sleeper;
import io.convoy.cli.output.Launcher;
import io.convoy.cli.sandbox.SandboxStarter;
import io.convoy.cli.server.ListeningPort;
import io.convoy.cli.server.SandboxProcess;
import io.convoy.common.base.ByteSize;
import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.binding.SourceFile;
import io.convoy.inventory.model.Fleet;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code sandbox} command, which runs a throwaway server with a simulated fleet until it is stopped. */
@Command(
        name = "sandbox",
        mixinStandardHelpOptions = true,
        description = "Run a console with a simulated fleet, some weeks into its program. It connects to nothing.",
        footer = {"", "It ignores CONVOY_HOME and all server settings, and deletes its data when it is stopped."})
final class SandboxCommand implements Callable<Integer> {

    private static final String HOST = "127.0.0.1";
    private static final int MAX_SPEED = 86_400;
    private static final int MAX_WEEKS = 104;
    private static final int SAMPLE_WEEKS = 3;

    /**
     * For a user's inventory, the default of {@code --weeks} is one week per this many clusters, up to
     * {@link #SAMPLE_WEEKS}. A small fleet would otherwise be fully migrated when the sandbox opens.
     */
    private static final int CLUSTERS_PER_WEEK = 3;

    private static final ByteSize MAX_INVENTORY_SIZE = ByteSize.parse("16MiB");
    private static final Duration READY_POLL_INTERVAL = Duration.ofMillis(100);

    /** The prefixes of the settings that could point a sandbox at real data. */
    private static final List<String> FIXED_SETTINGS =
            List.of("quarkus.datasource.", "quarkus.flyway.", "quarkus.config.", "convoy.home", "convoy.audit.");

    @Option(
            names = "--inventory",
            paramLabel = "FILE",
            description = "Your fleet, in any format that import reads (default: the sample fleet).")
    @Nullable
    Path inventory;

    @Option(
            names = "--program",
            paramLabel = "FILE",
            description = "Your program (default: the sample's, or with --inventory a proposed one).")
    @Nullable
    Path program;

    @Option(
            names = "--weeks",
            paramLabel = "N",
            description = "How long the program has been running (default: 3, or fewer for a small fleet).")
    @Nullable
    Integer weeks;

    @Option(
            names = "--speed",
            paramLabel = "N",
            defaultValue = "300",
            description = "Simulated seconds per second (default: 300).")
    int speed;

    @Option(names = "--empty", description = "Start without clusters and without a simulated operator.")
    boolean empty;

    @Option(names = "--port", paramLabel = "N", description = "The port on 127.0.0.1 (default: CONVOY_PORT, or 8080).")
    @Nullable
    Integer port;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "A server setting. convoy.sandbox.notifications=true lets it send events.")
    Map<String, String> userSettings = new LinkedHashMap<>();

    @Spec
    CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        validateOptions();
        ListeningPort listener = new ListeningPort(
                HOST, port == null ? ListeningPort.of(System.getenv()).port() : port);
        Map<String, String> settings = collectSettings(listener);
        listener.requireFree();
        URI url = URI.create("http://" + HOST + ":" + listener.port() + "/");
        PrintWriter out = spec.commandLine().getOut();
        out.println("Starting a sandbox. Every cluster in it is simulated.");
        out.println("  Starting its database and server …");
        out.flush();
        SandboxProcess server = SandboxProcess.start(settings);
        ConvoyClient client = new ConvoyClient(url, Optional.empty());
        while (!client.isReady()) {
            if (!server.isAlive()) {
                return 1;
            }
            Sleeper.sleep(READY_POLL_INTERVAL);
        }
        out.println("The sandbox is ready: " + url);
        out.println("Commands work, too: " + Launcher.name() + " today --url " + url);
        out.println("Ctrl-C stops it and deletes its data.");
        out.flush();
        return server.waitFor();
    }

    private void validateOptions() {
        require(speed >= 1 && speed <= MAX_SPEED, "--speed is from 1 to " + MAX_SPEED + ", not " + speed);
        require(
                weeks == null || (weeks >= 0 && weeks <= MAX_WEEKS),
                "--weeks is from 0 to " + MAX_WEEKS + ", not " + weeks);
        require(port == null || (port >= 1 && port <= 65_535), "--port is from 1 to 65535, not " + port);
        require(
                !empty || (inventory == null && program == null && weeks == null),
                "--empty cannot be combined with --inventory, --program or --weeks");
        userSettings
                .keySet()
                .forEach(
                        key -> require(
                                key.matches("(convoy|quarkus)\\..+")
                                        && FIXED_SETTINGS.stream().noneMatch(key::startsWith),
                                "--set cannot change " + key
                                        + ": it takes convoy.* and quarkus.* settings, but a sandbox keeps its own database and directory"));
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), message);
        }
    }

    private Map<String, String> collectSettings(ListeningPort listener) throws IOException {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("quarkus.log.level", "WARN");
        settings.put("convoy.notifications.label", "Simulation");
        // No other instance could take over, so on a slow machine the usual limits would only end the sandbox.
        settings.put("quarkus.transaction-manager.default-transaction-timeout", "1h");
        settings.put("quarkus.datasource.jdbc.acquisition-timeout", "2m");
        settings.put("quarkus.datasource.jdbc.additional-jdbc-properties.socketTimeout", "0");
        settings.put("convoy.execution.lease", "20s");
        settings.putAll(userSettings);
        boolean sendsNotifications = Boolean.parseBoolean(settings.get(SandboxMode.NOTIFICATIONS_PROPERTY));
        settings.put("quarkus.mailer.mock", String.valueOf(!sendsNotifications));
        settings.put("quarkus.http.port", String.valueOf(listener.port()));
        settings.put(SandboxMode.SPEED_PROPERTY, String.valueOf(speed));
        settings.put(
                SandboxStarter.OWNER_PROPERTY,
                String.valueOf(ProcessHandle.current().pid()));
        if (!empty) {
            addFleetSettings(settings);
        }
        return settings;
    }

    /**
     * Adds the settings that give the server its inventory file, its program file (the migration's waves and limits)
     * and the weeks of history to simulate. The user's files are parsed here first, so that a mistake is reported
     * before the server starts.
     */
    private void addFleetSettings(Map<String, String> settings) throws IOException {
        int defaultWeeks = SAMPLE_WEEKS;
        if (inventory == null) {
            settings.put(SandboxStarter.INVENTORY_PROPERTY, requireFile(findSample("fleet-2023.yaml")));
            settings.put(SandboxStarter.PROGRAM_PROPERTY, requireFile(findSample("program-sandbox.yaml")));
        } else {
            settings.put(SandboxStarter.INVENTORY_PROPERTY, requireFile(inventory));
            int clusters = countClusters(inventory);
            if (clusters == 0) {
                throw new IllegalStateException(
                        inventory + " has no cluster. For a sandbox without clusters, use --empty");
            }
            defaultWeeks = Math.min(SAMPLE_WEEKS, clusters / CLUSTERS_PER_WEEK);
        }
        if (program != null) {
            settings.put(SandboxStarter.PROGRAM_PROPERTY, requireFile(program));
            Program unused = ProgramSerializer.parse(Files.readString(program));
        }
        settings.put(SandboxStarter.WEEKS_PROPERTY, String.valueOf(weeks == null ? defaultWeeks : weeks));
    }

    private static int countClusters(Path file) throws IOException {
        SourceFile source = new SourceFile(file.getFileName().toString(), Files.readAllBytes(file));
        return new InventoryReader(MAX_INVENTORY_SIZE)
                .readWithReport(
                        new ImportSources(List.of(source), Optional.empty(), Optional.empty()), Fleet.DEFAULT_NAME)
                .fleet()
                .clusters()
                .size();
    }

    private static Path findSample(String name) {
        return Path.of(System.getProperty("convoy.installation", "."), "inventory", name);
    }

    private static String requireFile(Path file) {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IllegalStateException("There is no readable file " + file);
        }
        return file.toAbsolutePath().toString();
    }
}

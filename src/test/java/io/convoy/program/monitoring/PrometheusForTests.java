package io.convoy.program.monitoring;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.convoy.inventory.discovery.AddressRange;
import io.convoy.migration.webhook.delivery.ServiceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Prometheus server from the PATH, which scrapes every two seconds. Each node is represented by a small
 * exporter on the node's own loopback address.
 */
public final class PrometheusForTests implements AutoCloseable {
    /** The metrics that {@link #scrape(String, String...)} exports. */
    public static final String METRICS = "cassandra_reads_total 7\n";

    static final ServiceClient LOOPBACK_CLIENT = ServiceClient.restrictedTo(List.of(AddressRange.parse("127.0.0.0/8")));

    private final Path directory;
    private final URI url;
    private final Process process;
    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, HttpServer> exporters = new TreeMap<>();
    private final Map<String, Map<String, String>> labels = new TreeMap<>();
    private final Map<String, String> metricsByAddress = new ConcurrentHashMap<>();
    private String rules = "[]";

    /** Starts the server on a free port, with its files in the directory. */
    public PrometheusForTests(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Files.createDirectories(dashboards());
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            url = URI.create("http://127.0.0.1:" + socket.getLocalPort());
        }
        writeConfiguration();
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.enable-lifecycle",
                        "--web.listen-address=" + url.getAuthority())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .failFast("Prometheus has exited", () -> !process.isAlive())
                .until(() -> send("GET", "/-/ready").statusCode() == 200);
    }

    public URI url() {
        return url;
    }

    /** Returns the directory into which a test writes Grafana dashboards. */
    public Path dashboards() {
        return directory.resolve("dashboards");
    }

    /** Returns the settings with which a Convoy server checks this Prometheus and the dashboards. */
    public Map<String, String> settings() {
        return Map.of(
                "convoy.monitoring.prometheus-url",
                url.toString(),
                "convoy.monitoring.dashboards",
                dashboards().toAbsolutePath().toString(),
                "convoy.hooks.loopback",
                "true");
    }

    /** Adds a target with {@link #METRICS} and the label {@code dc} for each address. It takes effect in {@link #apply}. */
    public PrometheusForTests scrape(String datacenter, String... addresses) throws IOException {
        for (String address : addresses) {
            scrape(address, Map.of("dc", datacenter), METRICS);
        }
        return this;
    }

    public PrometheusForTests scrape(String address, Map<String, String> targetLabels, String metrics)
            throws IOException {
        HttpServer exporter = HttpServer.create(new InetSocketAddress(toBoundAddress(address), 0), 0);
        setMetrics(address, metrics);
        exporter.createContext("/metrics", exchange -> {
            byte[] body = metricsByAddress.getOrDefault(address, "").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        exporter.start();
        remove(address);
        exporters.put(address, exporter);
        labels.put(address, targetLabels);
        return this;
    }

    void setMetrics(String address, String metrics) {
        metricsByAddress.put(address, metrics);
    }

    public PrometheusForTests remove(String... addresses) {
        Stream.of(addresses).map(exporters::remove).filter(Objects::nonNull).forEach(exporter -> exporter.stop(0));
        return this;
    }

    /** Sets the rules, as a YAML list in flow style such as {@code [{alert: Down, expr: up == 0}]}. */
    public PrometheusForTests setRules(String yamlList) {
        rules = yamlList;
        return this;
    }

    /** Reloads the configuration, and waits until exactly the current targets are active and have been scraped. */
    public void apply() throws IOException, InterruptedException {
        writeConfiguration();
        HttpResponse<String> reload = send("POST", "/-/reload");
        if (reload.statusCode() != 200) {
            throw new IllegalStateException("Prometheus refuses its configuration: " + reload.body());
        }
        Set<String> expected = exporters.keySet().stream().map(this::instanceOf).collect(Collectors.toSet());
        PrometheusClient api = createClient();
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            List<PrometheusClient.Target> targets = api.listTargets();
            return targets.stream()
                            .map(PrometheusClient.Target::instance)
                            .collect(Collectors.toSet())
                            .equals(expected)
                    && targets.stream()
                            .allMatch(target -> target.health().equals("up")
                                    && hasData("up{instance='" + target.instance() + "'} == 1"));
        });
    }

    /** Makes every query also read from a path of this server that does not exist. */
    void addFailingRemoteStorage() throws IOException, InterruptedException {
        Files.writeString(
                directory.resolve("prometheus.yml"),
                "remote_read: [{url: '" + url + "/missing', read_recent: true}]\n",
                StandardOpenOption.APPEND);
        send("POST", "/-/reload");
    }

    boolean hasData(String expression) {
        return !createClient().query(expression, Optional.empty()).isEmpty();
    }

    PrometheusClient createClient() {
        return new PrometheusClient(LOOPBACK_CLIENT, url, Map.of());
    }

    /** The exporter of a node on another host runs on this one, and only its label names the node. */
    private static String toBoundAddress(String address) {
        return address.startsWith("127.") ? address : "127.0.0.1";
    }

    private Map<String, String> labelsOf(String address) {
        Map<String, String> all = new TreeMap<>(labels.getOrDefault(address, Map.of()));
        all.putIfAbsent("instance", instanceOf(address));
        return all;
    }

    private String instanceOf(String address) {
        return address + ":"
                + Objects.requireNonNull(exporters.get(address)).getAddress().getPort();
    }

    private void writeConfiguration() throws IOException {
        String targets = new ObjectMapper()
                .writeValueAsString(exporters.keySet().stream()
                        .map(address -> Map.of(
                                "targets",
                                List.of(instanceOf(address).replace(address, toBoundAddress(address))),
                                "labels",
                                labelsOf(address)))
                        .toList());
        Files.writeString(directory.resolve("rules.yml"), "groups: [{name: cassandra, rules: " + rules + "}]\n");
        Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 2s, evaluation_interval: 1s}
                rule_files: [rules.yml]
                scrape_configs: [{job_name: cassandra, static_configs: %s}]
                """.formatted(targets));
    }

    private HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(url.resolve(path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        exporters.values().forEach(exporter -> exporter.stop(0));
    }
}

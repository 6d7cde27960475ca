package io.convoy.cli.client;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Fakes the external systems on which steps have effects, and counts those effects. It consists of a webhook receiver
 * and a provisioner script.
 */
public final class FakeExternalSystems implements AutoCloseable {

    /**
     * A provisioner that creates or deletes each node once, records that effect, and delays its answer while the node is held.
     * {@code look} only reads, so it is neither recorded nor held.
     */
    private static final String PROVISIONER_SCRIPT = """
            #!/bin/sh
            order=$(cat)
            node=$(printf '%s' "$order" | sed 's/.*"node":"\\([^"]*\\)".*/\\1/')
            if [ "$1" = look ]; then
              if [ -e "$(dirname "$0")/retire-$node" ]; then echo '{"state": "absent"}'
              else echo '{"state": "present", "address": "127.0.7.1"}'; fi
              exit
            fi
            if mkdir "$(dirname "$0")/$1-$node" 2>/dev/null; then echo "$1 $node" >> "$(dirname "$0")/effects"; fi
            while [ -e "$(dirname "$0")/hold-$node" ]; do sleep 0.1; done
            case "$1" in
              provide) echo '{"state": "present", "address": "127.0.7.1"}' ;;
              *) echo '{"state": "absent"}' ;;
            esac
            """;

    private final ObjectMapper json = new ObjectMapper();
    private final Map<String, Integer> deliveries = new ConcurrentHashMap<>();
    private final Map<String, CountDownLatch> heldResponses = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer server;
    private final Path directory;

    public FakeExternalSystems(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        Path script = provisionerScript();
        Files.writeString(script, PROVISIONER_SCRIPT);
        if (!script.toFile().setExecutable(true)) {
            throw new IOException(script + " cannot be made executable");
        }
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 100);
        server.setExecutor(threads);
        server.createContext("/", this::receiveWebhook);
        server.start();
    }

    public Map<String, String> environment() {
        return Map.of(
                "KILL_HOOK",
                "http://127.0.0.1:" + server.getAddress().getPort() + "/",
                "CONVOY_PROVISION_ADAPTER",
                "command",
                "CONVOY_PROVISION_COMMAND",
                provisionerScript().toString());
    }

    private Path provisionerScript() {
        return directory.resolve("maker");
    }

    /** Returns the number of deliveries for each webhook id. */
    public Map<String, Integer> deliveries() {
        return Map.copyOf(deliveries);
    }

    /** Returns the provisioner's actions, one per line. */
    public List<String> readProvisionerEffects() throws IOException {
        Path file = directory.resolve("effects");
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    /** Lets the cell's effect happen from now on, but withholds the response. */
    public void holdResponse(KillCell cell) throws IOException {
        heldResponses.put(cell.webhookId(KillCell.FIRST_STEP), new CountDownLatch(1));
        Files.createFile(directory.resolve("hold-" + cell.node()));
    }

    public void releaseResponse(KillCell cell) throws IOException {
        java.util.Objects.requireNonNull(heldResponses.get(cell.webhookId(KillCell.FIRST_STEP)))
                .countDown();
        Files.delete(directory.resolve("hold-" + cell.node()));
    }

    public boolean hasEffectHappened(KillCell cell) throws IOException {
        return cell.kind().callsWebhook()
                ? deliveries.containsKey(cell.webhookId(KillCell.FIRST_STEP))
                : readProvisionerEffects().stream().anyMatch(effect -> effect.endsWith(" " + cell.node()));
    }

    private void receiveWebhook(HttpExchange exchange) throws IOException {
        try (exchange) {
            String id = json.readTree(exchange.getRequestBody()).path("id").asText();
            deliveries.merge(id, 1, Integer::sum);
            CountDownLatch releaseSignal = heldResponses.get(id);
            if (releaseSignal != null) {
                releaseSignal.await();
            }
            exchange.sendResponseHeaders(200, -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}

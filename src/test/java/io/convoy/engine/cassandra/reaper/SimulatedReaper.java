package io.convoy.engine.cassandra.reaper;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.simulation.Beans;
import io.convoy.simulation.ChangeCounter;
import io.convoy.simulation.ConvoyLink;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A Reaper with one schedule, which repairs nothing. {@code OnVirtualTime} redirects the calls of {@link ReaperHttpClient} here. */
public final class SimulatedReaper {

    /** The inventory's key. Its address is never dialled. */
    public static final String ACCESS = "reaper: {url: 'http://127.0.99.1:8080'}";

    private static @Nullable SimulatedReaper current;

    private final ChangeCounter changes = new ChangeCounter();
    private final ConvoyLink link;
    private String state = "ABSENT";

    private String seed = "127.0.1.1";

    public SimulatedReaper(ConvoyLink link) {
        this.link = link;
    }

    public static void serve(SimulatedReaper reaper, Beans beans) {
        reaper.changes.addToBackups(beans);
        current = reaper;
        reaper.state = "ACTIVE";
    }

    public boolean isRepairing() {
        return state.equals("ACTIVE");
    }

    /** Returns whether Convoy was restored from a backup that precedes a pause or a resumption. */
    public boolean hasForgottenChange() {
        return changes.isAnyForgotten();
    }

    public boolean isPaused() {
        return state.equals("PAUSED");
    }

    static JsonNode getJson(ReaperHttpClient client, String path) {
        SimulatedReaper reaper = connect();
        Map<String, String> schedule = Map.of("id", "weekly", "state", reaper.state, "keyspace_name", "data1");
        return Json.MAPPER.valueToTree(
                switch (path) {
                    case "/cluster" -> List.of("orders");
                    case "/cluster/orders?limit=1" -> Map.of("seed_hosts", List.of(reaper.seed));
                    case "/repair_schedule/cluster/orders" -> List.of(schedule);
                    case "/repair_schedule/weekly" -> schedule;
                    case "/repair_run/cluster/orders" -> List.of();
                    default -> throw new AssertionError("The simulated Reaper has no " + path);
                });
    }

    static Optional<JsonNode> findJson(
            ReaperHttpClient client, String method, String path, Set<Integer> expectedErrors) {
        return Optional.of(getJson(client, path));
    }

    static boolean put(ReaperHttpClient client, String path, Set<Integer> expectedErrors) {
        SimulatedReaper reaper = connect();
        String[] parts = path.split("=|%40", -1);
        switch (parts[0]) {
            case "/repair_schedule/weekly?state" -> {
                reaper.state = parts[1];
                reaper.changes.increment();
            }
            case "/cluster/orders?seedHost" -> reaper.seed = parts[1];
            default -> throw new AssertionError("The simulated Reaper has no " + path);
        }
        requireAnswer(reaper.link.acknowledge("sets Reaper's " + path));
        return true;
    }

    private static SimulatedReaper connect() {
        SimulatedReaper reaper = Objects.requireNonNull(current);
        requireAnswer(reaper.link.isOpen());
        return reaper;
    }

    private static void requireAnswer(boolean arrives) {
        if (!arrives) {
            throw new UnreachableException("Reaper cannot be reached");
        }
    }
}

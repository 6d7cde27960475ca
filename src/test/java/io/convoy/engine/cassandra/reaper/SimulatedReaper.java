package io.convoy.engine.cassandra.reaper;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.simulation.Beans;
import io.convoy.simulation.ChangeCounter;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.search.Invariant;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A Reaper with one schedule and one unfinished run, which repair nothing. {@code OnVirtualTime} redirects the calls of {@link ReaperHttpClient} here. */
public final class SimulatedReaper {

    /** The inventory's key. Its address is never dialled. */
    public static final String ACCESS = "reaper: {url: 'http://127.0.99.1:8080'}";

    private static @Nullable SimulatedReaper current;

    private final ChangeCounter changes = new ChangeCounter();
    private final ConvoyLink link;
    private final List<RepairRun> runs = new ArrayList<>();
    private Supplier<Set<Long>> tokens = Set::of;
    private String state = "ABSENT";

    private String seed = "127.0.1.1";

    /** A run's segments lie between the tokens that the ring had at its creation. */
    private record RepairRun(Map<String, String> fields, Set<Long> tokens) {
        boolean isIn(String state) {
            return state.equals(fields.get("state"));
        }
    }

    public SimulatedReaper(ConvoyLink link) {
        this.link = link;
    }

    public static void serve(SimulatedReaper reaper, Beans beans, Supplier<Set<Long>> tokens) {
        reaper.changes.addToBackups(beans);
        current = reaper;
        reaper.state = "ACTIVE";
        reaper.tokens = tokens;
        reaper.addRun("weekly", "RUNNING");
    }

    private Map<String, String> addRun(String cause, String runState) {
        Map<String, String> fields = new TreeMap<>(Map.of(
                "id",
                String.valueOf(runs.size()),
                "state",
                runState,
                "cause",
                cause,
                "cluster_name",
                "orders",
                "keyspace_name",
                "data1"));
        runs.add(new RepairRun(fields, Set.copyOf(tokens.get())));
        return fields;
    }

    private void setRunState(RepairRun run, String runState) {
        if (runState.equals("RUNNING") && !run.tokens.containsAll(tokens.get())) {
            throw Invariant.PROTECTION.violated(
                    "reaper-blocked", "a run continues although new tokens have split its segments");
        }
        run.fields.put("state", runState);
        changes.increment();
    }

    public boolean isRepairing() {
        return state.equals("ACTIVE") || runs.stream().anyMatch(run -> run.isIn("RUNNING"));
    }

    /** Returns whether Convoy was restored from a backup that precedes a pause or a resumption. */
    public boolean hasForgottenChange() {
        return changes.isAnyForgotten();
    }

    public boolean isPaused() {
        return state.equals("PAUSED")
                || (!runs.isEmpty() && runs.stream().noneMatch(run -> run.isIn("RUNNING")))
                || runs.stream().anyMatch(run -> run.isIn("PAUSED"));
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
                    case "/repair_run/cluster/orders" ->
                        reaper.runs.stream().map(RepairRun::fields).toList();
                    default -> reaper.findRun(path).fields;
                });
    }

    static Optional<JsonNode> findJson(
            ReaperHttpClient client, String method, String path, Set<Integer> expectedErrors) {
        if (!method.equals("POST")) {
            return Optional.of(getJson(client, path));
        }
        SimulatedReaper reaper = connect();
        Map<String, String> run = reaper.addRun(
                URLDecoder.decode(path.replaceFirst(".*cause=([^&]*).*", "$1"), StandardCharsets.UTF_8), "NOT_STARTED");
        requireAnswer(reaper.link.acknowledge("sets Reaper's new run"));
        return Optional.of(Json.MAPPER.valueToTree(run));
    }

    private RepairRun findRun(String path) {
        if (!path.startsWith("/repair_run/")) {
            throw new AssertionError("The simulated Reaper has no " + path);
        }
        return runs.get(Integer.parseInt(path.split("/", -1)[2]));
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
            default -> reaper.setRunState(reaper.findRun(path), path.substring(path.lastIndexOf('/') + 1));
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

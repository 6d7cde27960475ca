package io.convoy.engine.cassandra.reaper;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.convoy.common.base.Json;
import io.convoy.engine.cassandra.model.Login;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Imitates the REST resources of Reaper 4.2, with their refusals. It has the settings {@code blacklistTwcsTables} and
 * {@code subrangeIncrementalRepair}, and a JMX login for each cluster. Its schedules are incremental.
 */
final class ScriptedReaper implements AutoCloseable {

    private static final Login LOGIN = new Login("operator", "labor&atory");
    private static final Set<String> RUN_TRANSITIONS =
            Set.of("NOT_STARTED RUNNING", "RUNNING PAUSED", "PAUSED RUNNING", "ERROR RUNNING");

    final Map<String, ObjectNode> schedules = new ConcurrentSkipListMap<>();
    final Map<String, ObjectNode> runs = new ConcurrentSkipListMap<>();
    final List<String> seeds = new CopyOnWriteArrayList<>();
    final List<String> timeWindowTables = new CopyOnWriteArrayList<>();
    volatile String token = "head.body.first";
    volatile String clusterName = "my_shop";
    volatile boolean losesAnswers;

    volatile Map<String, String> lastRunRequest = Map.of();
    volatile boolean isVersion2;
    volatile boolean storesJmxLogin;
    volatile boolean reachesSeeds = true;

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private volatile boolean hasDynamicSeeds = true;

    private record Answer(int status, Object body) {}

    ScriptedReaper() throws IOException {
        server.createContext("/", this::handleRequest);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    ReaperClient connect() {
        return new ReaperClient(new ReaperHttpClient(url(), Optional.of(LOGIN)));
    }

    ObjectNode addSchedule(String id, String state) {
        return addJob(schedules, id, state);
    }

    ObjectNode addRun(String id, String state) {
        return addJob(runs, id, state);
    }

    private static ObjectNode addJob(Map<String, ObjectNode> jobs, String id, String state) {
        ObjectNode job = Json.MAPPER
                .createObjectNode()
                .put("id", id)
                .put("state", state)
                .put("cluster_name", "my_shop")
                .put("keyspace_name", "shop")
                .put("repair_unit_id", id);
        jobs.put(id, job);
        return job;
    }

    ObjectNode run(String id) {
        return Objects.requireNonNull(runs.get(id));
    }

    Map<String, String> scheduleStates() {
        return statesOf(schedules);
    }

    Map<String, String> runStates() {
        return statesOf(runs);
    }

    private static Map<String, String> statesOf(Map<String, ObjectNode> jobs) {
        Map<String, String> states = new TreeMap<>();
        jobs.forEach((id, job) -> states.put(id, job.path("state").asText()));
        return states;
    }

    /** Switches the dynamic seed list off, so that Reaper accepts a new seed but keeps this one. */
    void fixSeed(String seed) {
        hasDynamicSeeds = false;
        seeds.add(seed);
    }

    private void handleRequest(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = route(exchange);
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(answer.status(), answer.status() == 204 ? -1 : 0);
            if (answer.status() != 204) {
                exchange.getResponseBody().write(Json.MAPPER.writeValueAsBytes(answer.body()));
            }
        }
    }

    private Answer route(HttpExchange exchange) throws IOException {
        String[] path = exchange.getRequestURI().getPath().split("/", -1);
        if (path[1].equals("login")) {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            return form.equals("username=operator&password=labor%26atory")
                    ? new Answer(200, Map.of("token", token))
                    : new Answer(401, "");
        }
        if (!("Bearer " + token).equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return new Answer(401, "");
        }
        Map<String, String> query = Stream.ofNullable(exchange.getRequestURI().getRawQuery())
                .flatMap(text -> Stream.of(text.split("&", -1)))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
        return switch (exchange.getRequestMethod() + " " + path[1]) {
            case "GET cluster" ->
                path.length == 2 ? new Answer(200, List.of(clusterName, "orders-1-1", "orders-11")) : readSeeds();
            case "PUT cluster" -> updateSeeds(query.getOrDefault("seedHost", ""));
            case "GET repair_schedule" -> readJobs(schedules, path[2]);
            case "GET repair_run" -> readJobs(runs, path[2]);
            case "PUT repair_schedule" ->
                schedules.containsKey(path[2])
                        ? new Answer(200, schedules.get(path[2]).put("state", query.get("state")))
                        : new Answer(404, "");
            case "PUT repair_run" ->
                runs.containsKey(path[2]) ? setRunState(run(path[2]), path[4]) : new Answer(404, "");
            case "POST repair_run" -> createRun(query);
            default -> new Answer(404, "");
        };
    }

    private Answer readSeeds() {
        return reachesSeeds ? new Answer(200, Map.of("seed_hosts", seeds)) : new Answer(500, "");
    }

    private Answer updateSeeds(String seed) {
        if (storesJmxLogin || !seed.endsWith("@" + clusterName)) {
            return new Answer(400, "no such cluster at the seed");
        }
        if (!hasDynamicSeeds) {
            return new Answer(204, "");
        }
        if (reachesSeeds) {
            seeds.add(seed.replace("@" + clusterName, ""));
        }
        return new Answer(reachesSeeds ? 200 : 500, "");
    }

    private static Answer readJobs(Map<String, ObjectNode> jobs, String id) {
        Object found = id.equals("cluster") ? jobs.values() : jobs.get(id);
        return found == null ? new Answer(404, "") : new Answer(200, found);
    }

    private Answer setRunState(ObjectNode run, String state) {
        String current = run.path("state").asText();
        if (current.equals(state)) {
            return new Answer(204, "");
        }
        boolean isUnitBusy = state.equals("RUNNING")
                && runs.values().stream()
                        .anyMatch(other -> other.path("state").asText().equals("RUNNING")
                                && other.path("repair_unit_id").equals(run.path("repair_unit_id")));
        boolean isAllowed =
                state.equals("ABORTED") ? !current.equals("ERROR") : RUN_TRANSITIONS.contains(current + " " + state);
        return isAllowed && !isUnitBusy ? new Answer(200, run.put("state", state)) : new Answer(409, "");
    }

    List<String> listTables() {
        return Stream.concat(Stream.of("orders"), timeWindowTables.stream()).toList();
    }

    private Answer createRun(Map<String, String> query) {
        lastRunRequest = query;
        List<String> tables = List.of(query.getOrDefault("tables", "orders").split(",", -1));
        if (!listTables().containsAll(tables)) {
            return new Answer(404, "unknown table");
        }
        if (!schedules.isEmpty() && (isVersion2 || !"true".equals(query.get("force")))) {
            return new Answer(isVersion2 ? 500 : 409, "conflicting repair unit");
        }
        ObjectNode run = addRun(String.valueOf(runs.size()), "NOT_STARTED")
                .put("total_segments", 4)
                .put("cause", query.get("cause"))
                .put("incremental_repair", !"false".equals(query.get("subrangeIncrementalRepair")));
        tables.forEach(run.putArray("column_families")::add);
        Stream.ofNullable(query.get("datacenters"))
                .flatMap(names -> Stream.of(names.split(",")))
                .forEach(run.putArray("datacenters")::add);
        return new Answer(losesAnswers ? 504 : 201, run);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

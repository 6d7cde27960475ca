package io.convoy.engine.cassandra.reaper;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.UrlForm;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces a paused repair run with an equal new one. Reaper cuts a run's segments for the ring at its start. On another ring, the
 * run fails or, before Reaper 3.8, stays RUNNING for ever and blocks the cluster's schedules.
 */
record RepairReplacement(ReaperClient reaper, ReaperHttpClient http) {

    /** Maps a field of a run to the parameter that sets it. Reaper does not report the segments per node, so they get its default. */
    private static final Map<String, String> PARAMETERS = Map.ofEntries(
            Map.entry("cluster_name", "clusterName"),
            Map.entry("keyspace_name", "keyspace"),
            Map.entry("owner", "owner"),
            Map.entry("column_families", "tables"),
            Map.entry("blacklisted_tables", "blacklistedTables"),
            Map.entry("nodes", "nodes"),
            Map.entry("datacenters", "datacenters"),
            Map.entry("repair_parallelism", "repairParallelism"),
            Map.entry("intensity", "intensity"),
            Map.entry("incremental_repair", "incrementalRepair"),
            Map.entry("subrange_incremental_repair", "subrangeIncrementalRepair"),
            Map.entry("repair_thread_count", "repairThreadCount"),
            Map.entry("segment_timeout", "timeout"));

    /**
     * Returns a sentence for the evidence. The old run is aborted last, so that a repeated call finds it and its successor.
     *
     * @param isInRing whether the cluster still has a node or a datacenter to which the run is limited
     */
    String replace(JsonNode paused, Predicate<String> isInRing) {
        ReaperClient.RepairRun old = ReaperClient.RepairRun.parse(paused);
        String cause = "Replaces " + old.job().id() + " after a change of the ring";
        boolean hasItsNodes = Stream.of("nodes", "datacenters")
                .flatMap(field -> paused.path(field).valueStream())
                .map(JsonNode::asText)
                .allMatch(isInRing);
        Optional<ReaperClient.RepairRun> successor = reaper.findRepairByCause(old.cluster(), cause)
                .or(() -> hasItsNodes ? create(paused, cause) : Optional.empty());
        successor.filter(run -> run.state().equals("NOT_STARTED")).ifPresent(run -> reaper.resumeJob(run.job()));
        reaper.abortRepair(old.job());
        String summary = "Reaper's repair " + old.job().id() + " of " + old.keyspace()
                + " was begun on another ring, and is aborted";
        return successor
                .map(run -> summary + ". The new run " + run.job().id() + " replaces it")
                .orElse("Warning: " + summary + ". "
                        + (hasItsNodes ? "Reaper has refused an equal run" : "Its nodes have left")
                        + ", so start a repair unless a schedule covers the keyspace");
    }

    private Optional<ReaperClient.RepairRun> create(JsonNode original, String cause) {
        Map<String, String> query = new TreeMap<>(Map.of("cause", cause, "force", "true"));
        PARAMETERS.forEach((field, parameter) -> {
            JsonNode value = original.path(field);
            query.put(
                    parameter,
                    value.isArray()
                            ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                            : value.asText(""));
        });
        query.values().removeIf(String::isEmpty);
        if (query.containsKey("blacklistedTables")) {
            // Reaper reports both lists, but accepts only one.
            query.remove("tables");
        }
        String path = query.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + UrlForm.encodeComponent(entry.getValue()))
                .collect(Collectors.joining("&", "/repair_run?", ""));
        return http.findJson("POST", path, Set.of(400, 404, 409, 500)).map(ReaperClient.RepairRun::parse);
    }
}

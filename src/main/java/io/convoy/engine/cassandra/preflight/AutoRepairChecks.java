package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.settings.EffectiveSettings;
import io.convoy.migration.plan.model.Finding;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks for the repair scheduler that is built into Cassandra from 5.0.8 on, and which Convoy does not pause. */
final class AutoRepairChecks {

    private static final String SUBJECT = "automated repair";
    private static final List<String> REPAIR_TYPES = List.of("full", "incremental", "preview_repaired");
    private static final int MAX_NODES_LISTED = 5;

    private AutoRepairChecks() {}

    static Stream<Finding> check(DatacenterMigration migration, Topology topology) {
        if (!hasJvmFlag(topology)) {
            return Stream.empty();
        }
        Finding flag = PreflightCheck.warning(
                SUBJECT,
                "The cluster has the schema of -Dcassandra.autorepair.enable=true. A node without that JVM option cannot agree on it, and Convoy does not add the option.",
                "Make sure that the new nodes have it from their first start, and never remove it from a node. Keep auto_repair off in their cassandra.yaml until the run has ended.");
        return Stream.concat(Stream.of(flag), REPAIR_TYPES.stream().flatMap(type -> checkSchedule(topology, type)));
    }

    /** Only a node with the flag creates this table, and the scheduler does not start without the flag. */
    private static boolean hasJvmFlag(Topology topology) {
        return topology.keyspaces().stream()
                .filter(keyspace -> keyspace.name().equals("system_distributed"))
                .flatMap(keyspace -> keyspace.tables().stream())
                .anyMatch(table -> table.name().equals("auto_repair_history"));
    }

    private static Stream<Finding> checkSchedule(Topology topology, String type) {
        List<String> nodes = topology.configuration().settings().entrySet().stream()
                .filter(node -> isScheduled(node.getValue(), type))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return nodes.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        PreflightCheck.blocker(
                                SUBJECT,
                                "Cassandra schedules " + type + " repairs on "
                                        + Texts.abbreviateList(nodes, MAX_NODES_LISTED) + ". They would stop the copy.",
                                "Shortly before the run, use 'nodetool setautorepairconfig -t " + type
                                        + " enabled false' on every node, and disable that type in cassandra.yaml too."
                                        + " Enable it after the run. Tables need a gc_grace_seconds that outlasts this pause."));
    }

    /** A node prints a type's options either as JSON or as {@code Options{enabled=true, …}}. Null means the global value. */
    private static boolean isScheduled(EffectiveSettings settings, String type) {
        String key = "auto_repair.repair_type_overrides." + type;
        return settings.hasValue("auto_repair.enabled", "true")
                && settings.find(key + ".enabled")
                        .or(() -> settings.find(key)
                                .map(options -> options.replaceFirst("^Options\\{enabled=(\\w+).*", "$1")))
                        .filter(value -> !value.equals("null"))
                        .or(() -> settings.find("auto_repair.global_settings.enabled"))
                        .filter(value -> !value.equals("false"))
                        .isPresent();
    }
}

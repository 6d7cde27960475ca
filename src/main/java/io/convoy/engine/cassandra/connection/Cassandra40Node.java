package io.convoy.engine.cassandra.connection;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A node of Cassandra 4.0, which has no virtual tables for streams, repairs and hints. JMX replaces them. */
class Cassandra40Node extends Cassandra41Node {

    Cassandra40Node(NodeAccess node) {
        super(node);
    }

    @Override
    public final List<StreamPlan> readStreams() {
        return readCurrentStreams().map(StreamPlan::ofRunning).toList();
    }

    @Override
    public final List<StreamPlan> readRunningStreams() {
        return readStreams();
    }

    @Override
    public Map<String, Optional<String>> readSettings() {
        return Cassandra40Settings.toYamlKeys(super.readSettings());
    }

    @Override
    public final Set<String> readHintTargetsOutside(String datacenter) {
        Set<String> targets =
                node.memory().hints.estimateTargets(HintActivity.Counters.read(node.jmx()), System.nanoTime());
        return targets.stream()
                .filter(target -> target.equals(HintActivity.UNKNOWN_TARGET)
                        || !storageService.readDatacenterOf(target).equals(datacenter))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public final List<String> listRepairingKeyspaces() {
        return storageService.repairSessions().listCommands().isEmpty() ? List.of() : List.of(UNKNOWN_KEYSPACE);
    }
}

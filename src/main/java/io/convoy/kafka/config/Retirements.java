package io.convoy.kafka.config;

import io.convoy.kafka.model.BrokerFile;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Listener;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.PlannedNode;
import io.convoy.provision.NodePorts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Creates the steps that delete Kafka nodes. Each step lists the ports that a provisioner probes to see whether a node
 * still runs.
 */
public final class Retirements {

    private Retirements() {}

    /** Creates the step that deletes the nodes that the given step provisioned. */
    public static RetireNodes undoing(ProvisionNodes step) {
        Map<String, Integer> ports = new TreeMap<>();
        step.nodes().forEach(node -> ports.putAll(NodePorts.findConfiguredPorts(step.software(), step.settingsOf(node))));
        return new RetireNodes(step.datacenter(), step.software(), step.version(), step.nodes(), Optional.of(ports));
    }

    /**
     * Creates the step that deletes a whole second cluster. The step lists its nodes without ids, so that it does not
     * wait for their replicas to move.
     */
    public static RetireNodes ofSecondCluster(ProvisionNodes step, List<PlannedNode> unnumbered) {
        return new RetireNodes(
                step.datacenter(),
                step.software(),
                step.version(),
                unnumbered,
                undoing(step).ports());
    }

    /**
     * Creates the step that deletes the old brokers. If the brokers use different ports, the step lists none and the
     * inventory's contact points supply them.
     */
    public static RetireNodes ofOldBrokers(
            MovingNodes move, List<PlannedNode> nodes, BrokerFile source, Optional<KafkaView> view) {
        long different = view.stream()
                .flatMap(seen -> seen.brokers().stream())
                .map(KafkaView.LiveBroker::port)
                .distinct()
                .count();
        Map<String, Integer> ports = different == 1 ? ports(source.bound()) : new TreeMap<>();
        if (!ports.isEmpty() && !ports.containsValue(move.port())) {
            // Convoy reaches the brokers through a mapped port.
            ports.put(NodePorts.CLIENT, move.port());
        }
        return ofOldNodes(move, nodes, ports);
    }

    /** Creates the step that deletes the old dedicated controllers. */
    public static RetireNodes ofOldControllers(MovingNodes move, List<PlannedNode> nodes, List<Listener> listeners) {
        return ofOldNodes(move, nodes, ports(listeners));
    }

    private static RetireNodes ofOldNodes(MovingNodes move, List<PlannedNode> nodes, Map<String, Integer> ports) {
        return new RetireNodes(
                move.source().name(), BrokerTemplate.SOFTWARE, move.cluster().version(), nodes, Optional.of(ports));
    }

    private static Map<String, Integer> ports(List<Listener> listeners) {
        Map<String, Integer> ports = new TreeMap<>();
        listeners.forEach(listener -> ports.put(listener.name(), listener.port()));
        return ports;
    }
}

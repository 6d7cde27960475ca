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

/** Creates the steps that delete Kafka nodes, with the ports by which a provisioner sees whether a node still runs. */
public final class Retirements {

    private Retirements() {}

    /** Deletes the nodes that a step has provided. */
    public static RetireNodes undoing(ProvisionNodes step) {
        Map<String, Integer> ports = new TreeMap<>();
        step.nodes().forEach(node -> ports.putAll(NodePorts.configured(step.software(), step.settingsOf(node))));
        return new RetireNodes(step.datacenter(), step.software(), step.version(), step.nodes(), Optional.of(ports));
    }

    /** Deletes a second cluster as a whole. Its nodes have no ids in the step, so that nothing waits for their replicas to move. */
    public static RetireNodes ofSecondCluster(ProvisionNodes step, List<PlannedNode> unnumbered) {
        return new RetireNodes(
                step.datacenter(),
                step.software(),
                step.version(),
                unnumbered,
                undoing(step).ports());
    }

    /** Deletes the old brokers. Where each has a port of its own, the inventory's contact points tell the ports. */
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

    /** Deletes the old dedicated controllers. */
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

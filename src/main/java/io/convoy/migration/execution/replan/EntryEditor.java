package io.convoy.migration.execution.replan;

import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.migration.execution.notes.LostNode;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Collects what one amendment changes in the cluster's inventory entry. */
public final class EntryEditor {

    private final Cluster stored;
    private final RunNotes notes;
    private final Set<String> checkedDatacenters = new HashSet<>();
    private final Map<String, Integer> replacedBrokers = new TreeMap<>();
    private Cluster amended;

    EntryEditor(Cluster stored, Optional<Cluster> requested, RunNotes notes) {
        this.stored = stored;
        this.notes = notes;
        this.amended = requested
                .map(entry -> stored.withMove(entry.datacenters(), entry.target()))
                .orElse(stored);
    }

    /** Returns the entry with which the run works now. Connections use it, because the other one is not approved. */
    public Cluster stored() {
        return stored;
    }

    /** Returns the entry with the requested changes and the edits so far. */
    public Cluster amended() {
        return amended;
    }

    public boolean isLost(PlannedNode node) {
        return LostNode.isLost(notes, node);
    }

    public boolean isLostAddress(String address) {
        return LostNode.isLostAddress(notes, address);
    }

    public List<String> listDatacenters() {
        return streamDatacenters(stored).map(Datacenter::name).toList();
    }

    public List<Node> listStoredNodes(String datacenter) {
        return listNodes(stored, datacenter);
    }

    public List<Node> listNodes(String datacenter) {
        return listNodes(amended, datacenter);
    }

    public boolean hasOtherNodes(String datacenter) {
        return !Set.copyOf(listNodes(datacenter)).equals(Set.copyOf(listStoredNodes(datacenter)));
    }

    /** Records that the plan now agrees with the datacenter's nodes. Any other change of nodes is refused. */
    public void acceptNodes(String datacenter) {
        checkedDatacenters.add(datacenter);
    }

    public void setNodes(String datacenter, List<Node> nodes) {
        UnaryOperator<Datacenter> edit = old -> old.name().equals(datacenter)
                ? new Datacenter(old.name(), old.provider(), old.region(), new NamedNodes(nodes), old.controllers())
                : old;
        amended = amended.withMove(
                amended.datacenters().stream().map(edit).toList(),
                amended.target()
                        .map(target -> target.withDatacenters(target.datacenters().stream()
                                .map(old -> old.withDatacenter(edit.apply(old.datacenter())))
                                .toList())));
    }

    /** Has the approval record the broker as lost, so that the run no longer waits for it. */
    public void markReplaced(PlannedNode broker) {
        replacedBrokers.put(broker.name(), broker.number().orElseThrow());
    }

    Map<String, Integer> listReplacedBrokers() {
        return replacedBrokers;
    }

    List<FieldChange> listChanges() {
        return amended.equals(stored)
                ? List.of()
                : FieldChange.between(ClusterDocument.of(stored), ClusterDocument.of(amended));
    }

    public boolean hasUncheckedNodes(String datacenter) {
        return hasOtherNodes(datacenter) && !checkedDatacenters.contains(datacenter);
    }

    /**
     * Returns the current entry with an amendment's nodes and target. A contact point whose node is gone is replaced by
     * another node of its datacenter, because a long move could otherwise lose all of them.
     */
    public static Cluster merge(Cluster current, Cluster amended) {
        Map<String, String> successors = new HashMap<>();
        for (Datacenter datacenter : current.datacenters()) {
            List<String> before = listAddresses(current, datacenter.name());
            List<String> after = listAddresses(amended, datacenter.name());
            Iterator<String> candidates = after.stream()
                    .sorted(Comparator.comparing(before::contains))
                    .iterator();
            for (String address : before) {
                if (!after.contains(address) && candidates.hasNext()) {
                    successors.put(address, candidates.next());
                }
            }
        }
        Optional<Access> access = current.access()
                .map(old -> new Access(
                        old.contactPoints().stream()
                                .map(point ->
                                        new Endpoint(successors.getOrDefault(point.host(), point.host()), point.port()))
                                .distinct()
                                .toList(),
                        old.credentials(),
                        old.jmx(),
                        old.security(),
                        old.route(),
                        old.kubernetes(),
                        old.reaper()));
        return current.match(
                cassandra -> new CassandraCluster(current.profile(), amended.datacenters(), access, amended.target()),
                kafka -> new KafkaCluster(
                        current.profile(), amended.datacenters(), access, amended.target(), kafka.metadata()));
    }

    private static List<String> listAddresses(Cluster cluster, String datacenter) {
        return listNodes(cluster, datacenter).stream()
                .flatMap(node -> node.address().stream())
                .toList();
    }

    private static List<Node> listNodes(Cluster cluster, String name) {
        return streamDatacenters(cluster)
                .filter(datacenter -> datacenter.name().equals(name))
                .flatMap(datacenter -> datacenter.nodes(cluster.name()).stream())
                .toList();
    }

    static Stream<Datacenter> streamDatacenters(Cluster cluster) {
        return Stream.concat(cluster.datacenters().stream(), cluster.newDatacenters().stream());
    }
}

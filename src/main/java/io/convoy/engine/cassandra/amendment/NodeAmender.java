package io.convoy.engine.cassandra.amendment;

import io.convoy.common.base.HostResolver;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.probe.ExpectedRing;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep.DecommissionNode;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Amends a plan and its inventory entry for nodes that were replaced, added, removed or given another address. */
final class NodeAmender {

    private final PlanEditor plan;
    private final EntryEditor entry;
    private final ObservedCluster observed;
    private final LateSteps lateSteps;
    private final HostResolver resolver;
    private final ExpectedRing expected;

    NodeAmender(
            PlanEditor plan, EntryEditor entry, ObservedCluster observed, LateSteps lateSteps, HostResolver resolver) {
        this.plan = plan;
        this.entry = entry;
        this.observed = observed;
        this.lateSteps = lateSteps;
        this.resolver = resolver;
        this.expected = new ExpectedRing(plan.position());
    }

    void amend() {
        Set<String> oldDatacenters = PlanFacts.extractNodes(
                        plan.position().plan().facts())
                .values()
                .stream()
                .map(location -> location.split(" ", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
        List<String> newDatacenters = plan.listSteps(JoinDatacenter.class).stream()
                .map(JoinDatacenter::datacenter)
                .toList();
        oldDatacenters.stream()
                .filter(name -> !newDatacenters.contains(name)
                        && !observed.listPeers(name).isEmpty())
                .forEach(this::amendOldDatacenter);
        lateSteps.findSources().keySet().stream()
                .filter(name -> !observed.listPeers(name).isEmpty())
                .forEach(name -> expected.findRackSizes(name).ifPresent(racks -> amendNewDatacenter(name, racks)));
        observed.peers().stream()
                .map(Peer::datacenter)
                .distinct()
                .filter(name -> !oldDatacenters.contains(name) && !newDatacenters.contains(name))
                .forEach(name -> plan.refuse(
                        "Datacenter " + name + " has joined the ring, and an amendment adds no datacenter."));
    }

    private void amendOldDatacenter(String datacenter) {
        NodeDirectory stored = new NodeDirectory(entry.stored(), resolver);
        List<Peer> joined = observed.listPeers(datacenter).stream()
                .filter(peer -> !expected.isOldNode(peer))
                .toList();
        List<String> departed = findDeparted(joined).entrySet().stream()
                .filter(node -> node.getValue().startsWith(datacenter + " ") && !entry.isLostAddress(node.getKey()))
                .map(Map.Entry::getKey)
                .toList();
        if (joined.isEmpty() && departed.isEmpty() && !entry.hasOtherNodes(datacenter)) {
            return;
        }
        Set<String> departedNames = departed.stream()
                .flatMap(address -> stored.findNode(address).stream())
                .map(NodeDirectory.Entry::name)
                .collect(Collectors.toSet());
        updateEntry(datacenter, node -> departedNames.contains(node.name()));
        boolean isRetired = plan.findIndexes(step -> isDecommissionIn(datacenter, step))
                .findAny()
                .isPresent();
        departed.forEach(address -> {
            plan.removeFact(PlanFacts.nameNode(address));
            plan.describe("Node " + address + " has left " + datacenter + "."
                    + (isRetired ? " Convoy no longer deletes a machine at that address." : ""));
        });
        joined.forEach(peer -> {
            plan.putFact(PlanFacts.nameNode(peer.address()), datacenter + " " + peer.rack());
            plan.describe("Node " + peer.address() + " has joined rack " + peer.rack() + " of " + datacenter + "."
                    + (isRetired ? " It is decommissioned and deleted with the other old nodes." : ""));
            plan.findIndexes(step -> isDecommissionIn(datacenter, step))
                    .max()
                    .ifPresent(last -> plan.insert(last + 1, List.of(draftDecommission(peer))));
        });
        plan.remove(
                step -> isDecommissionIn(datacenter, step) && departed.contains(((DecommissionNode) step).address()));
        NodeDirectory amended = new NodeDirectory(entry.amended(), resolver);
        plan.edit(
                RetireNodes.class,
                step -> !step.datacenter().equals(datacenter)
                        ? step
                        : step.withNodes(Stream.concat(
                                        step.nodes().stream().filter(node -> node.address()
                                                .filter(departed::contains)
                                                .isEmpty()),
                                        joined.stream()
                                                .map(peer -> new PlannedNode(
                                                        peer.address(),
                                                        peer.rack(),
                                                        Optional.of(peer.address()),
                                                        Optional.empty(),
                                                        Optional.empty())))
                                .map(node -> new PlannedNode(
                                        node.address()
                                                .flatMap(amended::findNode)
                                                .map(NodeDirectory.Entry::name)
                                                .orElse(node.name()),
                                        node.rack(),
                                        node.address(),
                                        node.nodeSize(),
                                        node.number()))
                                .toList()));
    }

    /** While a datacenter leaves, a missing node is expected, unless another one has joined its rack before its turn. */
    private Map<String, String> findDeparted(List<Peer> joined) {
        Position position = plan.position();
        Map<String, String> departed = new ExpectedRing(new Position(position.plan(), 0, RunState.Direction.FORWARD))
                .findDeparted(observed.peers());
        departed.values()
                .retainAll(joined.stream()
                        .map(peer -> peer.datacenter() + " " + peer.rack())
                        .toList());
        position.startedSteps(DecommissionNode.class).forEach(step -> departed.remove(step.address()));
        departed.putAll(expected.findDeparted(observed.peers()));
        return departed;
    }

    private StepDraft draftDecommission(Peer peer) {
        return plan.draftRepetition(new DecommissionNode(
                        peer.address(),
                        peer.datacenter(),
                        false,
                        Optional.of(peer.hostId()).filter(id -> entry.stored().movesWithinKubernetes())))
                .named("decommission-" + peer.address(), "Decommission " + peer.address())
                .withReason("It joined the datacenter during the run.")
                .notUndone("This step comes after the point of no return.");
    }

    private static boolean isDecommissionIn(String datacenter, Step step) {
        return step instanceof DecommissionNode node && node.datacenter().equals(datacenter);
    }

    private void amendNewDatacenter(String datacenter, Map<String, Integer> plannedRacks) {
        Map<String, Integer> racks =
                countByRack(observed.listPeers(datacenter).stream().map(Peer::rack));
        updateEntry(datacenter, node -> true);
        List<PlannedNode> nodes =
                entry.listNodes(datacenter).stream().map(PlannedNode::of).toList();
        boolean isResized = !racks.equals(plannedRacks);
        if (!entry.hasOtherNodes(datacenter)
                && (!isResized || plan.isRollback() || nodes.stream().anyMatch(entry::isLost))) {
            return;
        }
        if (!hasAddresses(datacenter) && !entry.stored().movesToKubernetes() && !entry.hasOtherNodes(datacenter)) {
            plan.refuse("The racks of " + datacenter + " now have " + racks
                    + " nodes. Import an inventory that says so, because a rollback deletes the nodes by their names.");
            return;
        }
        plan.edit(RetireNodes.class, step -> step.datacenter().equals(datacenter) ? step.withNodes(nodes) : step);
        lateSteps.insertNodeChecks(new JoinDatacenter(datacenter, racks), isResized);
        plan.describe("The nodes of " + datacenter + " have changed, and its racks have " + racks + ". "
                + (plan.isRollback()
                        ? "The rollback deletes the present nodes."
                        : "They are checked again" + (isResized ? ", and their keyspaces are repaired." : ".")));
    }

    /**
     * Makes the entry list the ring's members. A node that takes the place of the only missing one in its rack inherits
     * its name. An imported entry is only checked.
     *
     * @param canRemove whether a node that is not in the ring has left outside the run
     */
    private void updateEntry(String datacenter, Predicate<Node> canRemove) {
        entry.acceptNodes(datacenter);
        List<Peer> peers = observed.listPeers(datacenter);
        List<Node> nodes = new ArrayList<>(entry.listNodes(datacenter));
        if (!hasAddresses(datacenter)) {
            Map<String, Integer> racks = countByRack(peers.stream().map(Peer::rack));
            if (entry.hasOtherNodes(datacenter)
                    && !racks.equals(countByRack(nodes.stream().map(Node::rack)))) {
                throw createRefusal(datacenter, "its racks have " + racks + " nodes");
            }
            return;
        }
        NodeDirectory directory = new NodeDirectory(entry.amended(), resolver);
        Set<String> members = peers.stream()
                .flatMap(peer -> peer.findIn(directory).stream())
                .map(NodeDirectory.Entry::name)
                .collect(Collectors.toSet());
        List<Peer> unlisted = peers.stream()
                .filter(peer -> peer.findIn(directory)
                        .filter(node -> node.datacenter().equals(datacenter))
                        .isEmpty())
                .toList();
        List<Node> absent = nodes.stream()
                .filter(node -> !members.contains(node.name()) && !entry.isLost(PlannedNode.of(node)))
                .filter(node -> canRemove.test(node)
                        || !entry.listStoredNodes(datacenter).contains(node))
                .toList();
        if (unlisted.isEmpty() && absent.isEmpty()) {
            return;
        }
        if (entry.hasOtherNodes(datacenter)) {
            throw createRefusal(
                    datacenter,
                    "its members are "
                            + Texts.abbreviateList(
                                    peers.stream().map(Peer::address).toList(), 12));
        }
        if (members.isEmpty()
                || unlisted.stream().anyMatch(peer -> peer.findIn(directory).isPresent())
                || directory.entries().stream()
                        .anyMatch(node -> node.datacenter().equals(datacenter) && !directory.isResolved(node))) {
            plan.refuse("Convoy cannot match the ring's members with the inventory's nodes of " + datacenter
                    + ". Check that their names resolve, and import their present addresses.");
            return;
        }
        for (Peer peer : unlisted) {
            List<Node> candidates = absent.stream()
                    .filter(node -> node.rack().equals(peer.rack()))
                    .toList();
            if (candidates.size() == 1
                    && unlisted.stream()
                                    .filter(other -> other.rack().equals(peer.rack()))
                                    .count()
                            == 1) {
                Node old = candidates.get(0);
                nodes.set(
                        nodes.indexOf(old),
                        new Node(old.name(), Optional.of(peer.address()), old.rack(), old.nodeSize()));
            } else {
                nodes.add(new Node(
                        peer.address().replace(':', '-'), Optional.of(peer.address()), peer.rack(), Optional.empty()));
            }
        }
        nodes.removeAll(absent);
        entry.setNodes(datacenter, nodes);
    }

    /** Pods get their addresses from Kubernetes, whatever the inventory says. */
    private boolean hasAddresses(String datacenter) {
        List<Node> nodes = entry.listNodes(datacenter);
        boolean hasPods = lateSteps.findSources().containsKey(datacenter)
                ? entry.stored().movesToKubernetes()
                : entry.stored().movesWithinKubernetes();
        return !hasPods
                && !nodes.isEmpty()
                && nodes.stream().allMatch(node -> node.address().isPresent());
    }

    private static Refusal createRefusal(String datacenter, String ring) {
        return Refusal.conflict("The imported nodes of " + datacenter + " differ from the ring: " + ring
                + ". Add, replace or remove the node first, and then import the entry.");
    }

    private static Map<String, Integer> countByRack(Stream<String> racks) {
        return racks.collect(Collectors.groupingBy(rack -> rack, TreeMap::new, Collectors.summingInt(rack -> 1)));
    }
}

package io.convoy.engine.kafka.amendment;

import io.convoy.common.base.HostResolver;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.sharedcluster.KafkaFacts;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.NodeDirectory;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.model.PlannedBroker;
import io.convoy.migration.plan.model.PlannedNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Amends the move of a shared cluster for brokers that were added, replaced or given another address.
 *
 * <p>A new broker id belongs to the side on which the inventory lists its address, or else to the only side with its rack.
 * A broker that is down counts as replaced if a new id has its address, if an import has removed it, or if it is the only
 * one that is down in the rack of a new id that the inventory lacks. It stays in the plan, so that it is drained and unregistered.
 * If its id returns, as that of a static quorum's voter must, it joins its side like a new broker.
 */
final class BrokerAmender {

    private static final String REPLACED_INFIX = "-replaced-";

    private final PlanEditor plan;
    private final EntryEditor entry;
    private final LiveBrokers live;
    private final NodeDirectory directory;
    private final HostResolver resolver;
    private final BrokerSteps steps;
    private final List<BrokerSide> sides;

    BrokerAmender(
            PlanEditor plan,
            EntryEditor entry,
            LiveBrokers live,
            HostResolver resolver,
            Predicate<Integer> isController) {
        this.plan = plan;
        this.entry = entry;
        this.live = live;
        this.resolver = resolver;
        this.directory = new NodeDirectory(entry.amended(), resolver);
        JoinBrokers join = plan.listSteps(JoinBrokers.class).get(0);
        MovePartitions move = plan.listSteps(MovePartitions.class).get(0);
        this.sides = plan.steps().stream()
                .flatMap(step -> Stream.concat(Stream.of(step.apply()), step.undo().step().stream()))
                .filter(RetireNodes.class::isInstance)
                .map(RetireNodes.class::cast)
                .filter(step -> step.software().equals(SharedClusterPlanBuilder.SOFTWARE))
                .map(step -> new BrokerSide(step, step.datacenter().equals(join.datacenter())))
                .filter(side -> !Collections.disjoint(side.ids(), side.isNew() ? move.destination() : move.source()))
                .toList();
        this.steps = new BrokerSteps(plan, join, sides, isController);
    }

    void amend() {
        if (sides.size() != 2) {
            plan.refuse("This plan does not record the ids of its brokers.");
            return;
        }
        List<LiveBroker> unknown = live.brokers().stream()
                .filter(broker -> sides.stream()
                        .flatMap(side -> side.retirement().nodes().stream())
                        .noneMatch(node -> hasId(node, broker) && !wasReplaced(node)))
                .toList();
        unknown.stream()
                .filter(broker -> findSide(broker).filter(this::isAmendable).isEmpty())
                .forEach(
                        broker -> plan.refuse(
                                "Broker " + broker.id() + " at " + broker.host()
                                        + findSide(broker)
                                                .map(
                                                        side -> " belongs to " + side.name()
                                                                + ", whose brokers have not started yet or are already deleted.")
                                                .orElse(
                                                        " may be an old or a new broker. List it in its datacenter in the inventory, and import that.")));
        sides.stream()
                .filter(this::isAmendable)
                .forEach(side -> amendSide(
                        side,
                        unknown.stream()
                                .filter(broker -> findSide(broker).equals(Optional.of(side)))
                                .toList()));
    }

    private static boolean hasId(PlannedNode node, LiveBroker broker) {
        return node.number().equals(Optional.of(broker.id().value()));
    }

    private boolean wasReplaced(PlannedNode node) {
        return node.address().isEmpty() && node.name().contains(REPLACED_INFIX) && entry.isLost(node);
    }

    private boolean isAmendable(BrokerSide side) {
        Position position = plan.position();
        return side.isNew()
                ? position.plan().steps().stream()
                        .limit(position.step() + (plan.isRollback() ? 1L : 0L))
                        .anyMatch(step -> step.undo().step().equals(Optional.of(side.retirement())))
                : !position.completedSteps().contains(side.retirement());
    }

    private Optional<BrokerSide> findSide(LiveBroker broker) {
        Optional<String> listed = directory.findNode(broker.host()).map(NodeDirectory.Entry::datacenter);
        // The steps still list a returning id on its earlier side.
        List<BrokerSide> candidates = sides.stream()
                .filter(side -> sides.stream()
                        .noneMatch(other -> !other.equals(side)
                                && other.ids().contains(broker.id().value())))
                .filter(side -> listed.map(side.name()::equals).orElseGet(() -> side.retirement().nodes().stream()
                        .anyMatch(node -> broker.rack().equals(Optional.of(node.rack())))))
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.get(0)) : Optional.empty();
    }

    private void amendSide(BrokerSide side, List<LiveBroker> joined) {
        boolean isImported = entry.hasOtherNodes(side.name());
        List<PlannedNode> nodes = new ArrayList<>();
        List<Integer> replaced = new ArrayList<>();
        for (PlannedNode node : side.retirement().nodes()) {
            if (isReplaced(node, side, joined)) {
                PlannedNode gone = new PlannedNode(
                        node.name() + REPLACED_INFIX + node.number().orElseThrow(),
                        node.rack(),
                        Optional.empty(),
                        node.nodeSize(),
                        node.number());
                entry.markReplaced(gone);
                replaced.add(node.number().orElseThrow());
                nodes.add(gone);
                plan.describe(
                        "Broker " + node.number().orElseThrow() + " (" + node.name() + ") of " + side.name()
                                + " is down and counts as replaced. Convoy no longer waits for it, and does not wipe its machine.");
            } else if (joined.stream().noneMatch(broker -> hasId(node, broker))) {
                nodes.add(findLive(node)
                        .map(broker -> followAddress(node, broker))
                        .orElse(node));
            }
        }
        joined.forEach(broker -> nodes.add(toNode(broker)));
        if (!isImported && nodes.equals(side.retirement().nodes())) {
            return;
        }
        updateEntry(
                side,
                nodes.stream()
                        .filter(node -> joined.stream().anyMatch(broker -> hasId(node, broker))
                                || (node.number().filter(replaced::contains).isEmpty() && !entry.isLost(node)))
                        .toList(),
                isImported);
        plan.edit(RetireNodes.class, step -> step.equals(side.retirement()) ? step.withNodes(nodes) : step);
        List<PlannedBroker> added = joined.stream()
                .map(broker ->
                        new PlannedBroker(broker.id().value(), toNode(broker).name(), broker.rack()))
                .toList();
        joined.forEach(broker ->
                plan.describe("Broker " + broker.id() + " at " + broker.host() + " has joined " + side.name() + ". "
                        + (side.isNew()
                                ? "It may take partitions, and a rollback deletes it."
                                : "It is drained and deleted with the other old brokers.")));
        added.forEach(broker -> plan.putFact(
                KafkaFacts.nameBroker(broker.id()), broker.node() + " " + KafkaFacts.describeRack(broker.rack())));
        steps.amend(side, added, replaced);
    }

    private Optional<LiveBroker> findLive(PlannedNode node) {
        return node.number().flatMap(live::findBroker);
    }

    private boolean isDown(PlannedNode node) {
        return node.number().isPresent() && findLive(node).isEmpty();
    }

    private boolean isReplaced(PlannedNode node, BrokerSide side, List<LiveBroker> joined) {
        if (!isDown(node) || node.address().isEmpty()) {
            return false;
        }
        boolean isRemoved = entry.hasOtherNodes(side.name())
                && entry.listNodes(side.name()).stream()
                        .noneMatch(listed -> listed.address().equals(node.address()));
        // The retirement stops brokers itself, and their disks are still to be wiped.
        boolean isOnlyOneDown = !plan.position().currentSteps().contains(side.retirement())
                && side.retirement().nodes().stream()
                                .filter(other -> other.rack().equals(node.rack())
                                        && other.address().isPresent()
                                        && isDown(other))
                                .count()
                        == 1;
        return isRemoved
                || joined.stream().anyMatch(broker -> directory
                        .findNode(broker.host())
                        .map(listed -> node.address().equals(Optional.of(listed.address())))
                        .orElse(isOnlyOneDown && broker.rack().equals(Optional.of(node.rack()))));
    }

    /** Follows a broker that has kept its id. A name that does not resolve may still be the broker's, so it stays. */
    private PlannedNode followAddress(PlannedNode node, LiveBroker broker) {
        Optional<NodeDirectory.Entry> listed = directory.findNode(broker.host());
        if (node.address().isEmpty()
                || (listed.isEmpty()
                        && (resolver.resolve(broker.host()).isEmpty()
                                || resolver.resolve(node.address().get()).isEmpty()))) {
            return node;
        }
        // A broker at the address of another one is a mistake, which the checks before a deletion report.
        if (listed.isPresent() && !entry.hasOtherNodes(listed.get().datacenter())) {
            return node;
        }
        PlannedNode moved = new PlannedNode(
                listed.map(NodeDirectory.Entry::name).orElse(node.name()),
                node.rack(),
                Optional.of(listed.map(NodeDirectory.Entry::address).orElse(broker.host())),
                node.nodeSize(),
                node.number());
        if (!moved.equals(node)) {
            plan.describe("Broker " + broker.id() + " is now " + moved.name() + " at " + broker.host() + ".");
        }
        return moved;
    }

    private PlannedNode toNode(LiveBroker broker) {
        NodeDirectory.Entry node = directory
                .findNode(broker.host())
                .orElseGet(() -> new NodeDirectory.Entry(
                        "broker-" + broker.id(),
                        broker.host(),
                        "",
                        broker.rack().orElseThrow(),
                        false));
        return new PlannedNode(
                node.name(),
                node.rack(),
                Optional.of(node.address()),
                Optional.empty(),
                Optional.of(broker.id().value()));
    }

    private void updateEntry(BrokerSide side, List<PlannedNode> nodes, boolean isImported) {
        entry.acceptNodes(side.name());
        List<Node> listed = entry.listNodes(side.name());
        List<Node> present = nodes.stream()
                .map(node -> listed.stream()
                        .filter(old ->
                                old.name().equals(node.name()) && old.address().equals(node.address()))
                        .findFirst()
                        .orElseGet(() -> new Node(node.name(), node.address(), node.rack(), node.nodeSize())))
                .toList();
        if (!isImported) {
            entry.setNodes(side.name(), present);
        } else if (!Set.copyOf(present)
                .equals(listed.stream()
                        .filter(node -> present.contains(node) || !entry.isLost(PlannedNode.of(node)))
                        .collect(Collectors.toSet()))) {
            throw Refusal.conflict("The imported nodes of " + side.name() + " differ from its brokers, which are at "
                    + Texts.abbreviateList(
                            present.stream()
                                    .map(node -> node.address().orElse(node.name()))
                                    .toList(),
                            12)
                    + ". Start or stop the broker first, and then import the entry.");
        }
    }
}

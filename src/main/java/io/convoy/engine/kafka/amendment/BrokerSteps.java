package io.convoy.engine.kafka.amendment;

import io.convoy.common.base.Refusal;
import io.convoy.migration.execution.replan.PlanEditor;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.ForkMetadata;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.KafkaStep.LeaveBrokers;
import io.convoy.migration.plan.model.KafkaStep.LeaveClients;
import io.convoy.migration.plan.model.KafkaStep.MoveControllers;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import io.convoy.migration.plan.model.KafkaStep.PromoteMetadata;
import io.convoy.migration.plan.model.KafkaStep.ProveReplication;
import io.convoy.migration.plan.model.PlannedBroker;
import io.convoy.migration.plan.model.Step;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Puts added and replaced brokers into the steps that move partitions, votes and clients. */
record BrokerSteps(PlanEditor plan, JoinBrokers join, List<BrokerSide> sides, Predicate<Integer> isController) {

    void amend(BrokerSide side, List<PlannedBroker> added, List<Integer> replaced) {
        editSteps(side, added, replaced);
        amendVoters(side, added, replaced);
        if (!added.isEmpty()) {
            addSteps(side, added);
        }
    }

    private void editSteps(BrokerSide side, List<PlannedBroker> added, List<Integer> replaced) {
        List<Integer> ids = added.stream().map(PlannedBroker::id).toList();
        UnaryOperator<List<Integer>> extend = list -> Collections.disjoint(list, side.ids()) ? list : concat(list, ids);
        UnaryOperator<List<Integer>> running = list ->
                concat(list, ids).stream().filter(id -> !replaced.contains(id)).toList();
        UnaryOperator<List<PlannedBroker>> exchange =
                list -> list.stream().noneMatch(broker -> side.ids().contains(broker.id()))
                        ? list
                        : concat(list, added).stream()
                                .filter(broker -> !replaced.contains(broker.id()))
                                .toList();
        plan.edit(
                MovePartitions.class,
                step -> withSides(step, extend.apply(step.source()), extend.apply(step.destination())));
        plan.edit(
                JoinBrokers.class,
                step -> new JoinBrokers(step.datacenter(), exchange.apply(step.brokers()), step.settings()));
        plan.edit(
                ProveReplication.class,
                step -> new ProveReplication(exchange.apply(step.source()), exchange.apply(step.destination())));
        plan.edit(
                LeaveClients.class,
                step -> new LeaveClients(step.datacenter(), exchange.apply(step.brokers()), step.quiet()));
        plan.edit(
                LeaveBrokers.class,
                step -> step.datacenter().equals(side.name())
                        ? new LeaveBrokers(
                                step.datacenter(),
                                concat(
                                        step.brokers().stream()
                                                .filter(broker -> !ids.contains(broker.id()))
                                                .toList(),
                                        added),
                                step.zookeeper())
                        : step);
        if (side.isNew()) {
            plan.edit(
                    ForkMetadata.class,
                    step -> new ForkMetadata(
                            step.datacenter(),
                            step.version(),
                            step.servers(),
                            step.settings(),
                            step.connect(),
                            running.apply(step.brokers())));
            plan.edit(
                    PromoteMetadata.class,
                    step -> new PromoteMetadata(
                            step.servers(),
                            step.settings(),
                            step.leaving(),
                            step.connect(),
                            running.apply(step.brokers())));
        }
    }

    /** A replaced voter gives its vote to a new broker that is a controller too. Without one, the quorum shrinks. */
    private void amendVoters(BrokerSide side, List<PlannedBroker> added, List<Integer> replaced) {
        Optional<MoveControllers> last =
                plan.listSteps(MoveControllers.class).stream().reduce((earlier, later) -> later);
        List<Integer> lostVoters = last.stream()
                .flatMap(step -> step.voters().stream())
                .filter(replaced::contains)
                .toList();
        if (lostVoters.isEmpty()) {
            return;
        }
        List<Integer> successors = added.stream()
                .map(PlannedBroker::id)
                .filter(isController)
                .limit(lostVoters.size())
                .toList();
        if (successors.isEmpty()
                && last.orElseThrow().voters().stream()
                        .filter(side.ids()::contains)
                        .allMatch(replaced::contains)) {
            throw Refusal.conflict("No controller of " + side.name()
                    + " would be left. Start the replacement with the controller role.");
        }
        List<Integer> retired = sides.stream()
                .filter(other -> !plan.isRollback()
                        && !other.isNew()
                        && plan.position().startedSteps(RetireNodes.class).anyMatch(other.retirement()::equals))
                .flatMap(other -> other.ids().stream())
                .toList();
        UnaryOperator<MoveControllers> exchange = step -> Collections.disjoint(step.voters(), lostVoters)
                ? step
                : new MoveControllers(
                        concat(step.voters(), successors).stream()
                                .filter(id -> !lostVoters.contains(id) && !retired.contains(id))
                                .toList(),
                        step.apart());
        plan.edit(MoveControllers.class, exchange);
        if (plan.findIndexes(MoveControllers.class::isInstance).allMatch(index -> index < plan.current())) {
            insertNext(
                    "exchange-votes",
                    "Replace the voters " + lostVoters,
                    exchange.apply(last.orElseThrow()),
                    "A voter that is gone makes a majority harder to reach.");
        }
        plan.describe("Controllers " + lostVoters + " lose their votes"
                + (successors.isEmpty() ? ", and the quorum shrinks." : " to " + successors + "."));
    }

    /** Repeats, for the added brokers, those steps that the run has already finished. */
    private void addSteps(BrokerSide side, List<PlannedBroker> added) {
        if (plan.position().completedSteps(PointOfNoReturn.class).findAny().isPresent()) {
            // The retirement drains old brokers itself, and leaves none with which to compare a new one.
            return;
        }
        if (plan.findIndexes(MovePartitions.class::isInstance).allMatch(index -> index < plan.current())) {
            // The undo has the present brokers of both sides, unlike the finished step.
            plan.steps().stream()
                    .flatMap(step -> step.undo().step().stream())
                    .filter(MovePartitions.class::isInstance)
                    .map(MovePartitions.class::cast)
                    .findFirst()
                    .ifPresent(back -> insertNext(
                            "move-partitions",
                            "Move the remaining partitions to " + join.datacenter(),
                            withSides(back, /* source= */ back.destination(), /* destination= */ back.source()),
                            "An added old broker or a replaced new one may hold replicas."));
        }
        if (side.isNew() && plan.findIndexes(JoinBrokers.class::isInstance).allMatch(index -> index < plan.current())) {
            insertNext(
                    "join-" + side.name(),
                    "Check the added brokers of " + side.name(),
                    new JoinBrokers(side.name(), added, join.settings()),
                    "A broker applies its own settings to the partitions that it gets.");
        }
    }

    private void insertNext(String slug, String title, Step step, String reason) {
        plan.insert(
                plan.current(),
                List.of(PlanEditor.allowForGrowth(plan.draftRepetition(step))
                        .inPhase(PlanEditor.PHASE)
                        .named(slug, title)
                        .withReason(reason)
                        .notUndone("The undo of an earlier step covers it.")));
    }

    private static MovePartitions withSides(MovePartitions step, List<Integer> source, List<Integer> destination) {
        return new MovePartitions(source, destination, step.crossesOnce(), step.batch(), step.throttleBytesPerSecond());
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}

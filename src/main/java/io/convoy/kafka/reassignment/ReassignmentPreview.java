package io.convoy.kafka.reassignment;

import io.convoy.kafka.model.Broker;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.BrokersSeen;
import io.convoy.kafka.model.Disk;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.Traffic;
import io.convoy.kafka.placement.AssignmentDecision;
import io.convoy.kafka.placement.SourceAndDestination;
import io.convoy.plan.model.PlannedBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A trial plan of the whole reassignment, to brokers that may not exist yet. The same code finds the blockers when the
 * migration is planned and again just before it begins.
 */
public record ReassignmentPreview(KafkaView view, ReassignmentResult result) {

    /**
     * Plans the reassignment from the cluster's current state.
     *
     * @param source the ids of the brokers that are to be emptied
     */
    public static ReassignmentPreview of(
            KafkaView view, List<Integer> source, List<PlannedBroker> destination, Crossing crossing, Traffic traffic) {
        SourceAndDestination sides = new SourceAndDestination(
                BrokersSeen.of(source, view),
                destination.stream().map(planned -> broker(planned, view)).toList());
        return new ReassignmentPreview(
                view,
                ReassignmentPlanner.plan(new ReassignmentRequest(
                        view.partitions(),
                        sides,
                        AssignmentDecision.NOTHING,
                        ReassignmentOptions.usual(crossing),
                        traffic)));
    }

    /** Returns the work of the busiest brokers; empty if the reassignment is rejected. */
    public Optional<CopyTime> copies() {
        return result.match(plan -> Optional.of(CopyTime.of(plan)), refused -> Optional.empty());
    }

    /** Returns the reasons why the reassignment is currently impossible. */
    public List<Objection> objections() {
        List<Objection> objections = new ArrayList<>(result().match(plan -> List.of(), refused -> refused));
        List<String> failed = view.disks().stream()
                .filter(disk -> disk.failure().isPresent())
                .map(Disk::toString)
                .toList();
        if (!failed.isEmpty()) {
            objections.add(new Objection(
                    "Log directories that are offline: " + Objection.names(failed),
                    "Replace the disks, or take the directories out of log.dirs, and restart these brokers"));
        }
        return objections;
    }

    /**
     * Returns the broker's observed rack and capacity if it has joined the cluster, and otherwise its planned rack with
     * an unknown capacity.
     */
    private static Broker broker(PlannedBroker planned, KafkaView view) {
        return view.broker(planned.id()).isPresent()
                ? BrokersSeen.of(List.of(planned.id()), view).get(0)
                : new Broker(new BrokerId(planned.id()), planned.rack(), Optional.empty());
    }
}

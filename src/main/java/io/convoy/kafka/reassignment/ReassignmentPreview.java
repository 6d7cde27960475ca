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
 * Plans the whole move to brokers that may be still to come: all that is in its way is found when the move is planned, and again by
 * the same code just before it begins.
 */
public record ReassignmentPreview(KafkaView view, ReassignmentResult result) {

    /**
     * The move as it would be planned now.
     *
     * @param source the numbers of the brokers that are to be emptied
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

    /** How much its busiest brokers have to do; empty where it is refused. */
    public Optional<CopyTime> copies() {
        return result.match(plan -> Optional.of(CopyTime.of(plan)), refused -> Optional.empty());
    }

    /** Why it cannot be done as things are. */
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

    /** As it is, where it has joined; else as it is planned, with a disk that nobody has seen. */
    private static Broker broker(PlannedBroker planned, KafkaView view) {
        return view.broker(planned.id()).isPresent()
                ? BrokersSeen.of(List.of(planned.id()), view).get(0)
                : new Broker(new BrokerId(planned.id()), planned.rack(), Optional.empty());
    }
}

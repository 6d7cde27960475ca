package io.convoy.kafka.reassignment;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.kafka.model.KafkaModel;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.reassignment.ReassignmentScheduler.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Executes a reassignment plan in a model of Kafka, one poll at a time. */
public final class ModelMove {

    private static final Limits USUAL = new Limits(3, 1);

    private final ReassignmentScheduler moves;
    private final KafkaModel kafka;
    private final Limits limits;

    ModelMove(ReassignmentPlan plan, KafkaModel kafka, Limits limits) {
        this.moves = new ReassignmentScheduler(plan);
        this.kafka = kafka;
        this.limits = limits;
    }

    /** Returns the operations that the first poll requests. */
    public static List<ReassignmentOperation> first(ReassignmentPlan plan) {
        return new ReassignmentScheduler(plan).nextOperations(USUAL);
    }

    /** Executes the plan to its end, and returns all operations that were requested. */
    static List<ReassignmentOperation> carryOut(ReassignmentPlan plan, KafkaModel kafka) {
        return new ModelMove(plan, kafka, USUAL).toTheEnd();
    }

    List<ReassignmentOperation> toTheEnd() {
        List<ReassignmentOperation> all = new ArrayList<>();
        while (!moves.isComplete()) {
            all.addAll(look());
        }
        return all;
    }

    List<ReassignmentOperation> look() {
        List<PartitionId> running = kafka.partitions().stream()
                .filter(partition -> partition.replicas().isBeingReassigned())
                .map(PartitionState::id)
                .toList();
        List<ReassignmentOperation> next = moves.nextOperations(limits);
        assertThat(next.isEmpty() && running.isEmpty())
                .as("%s partitions are left", moves.pendingCount())
                .isFalse();
        kafka.carryOut(next);
        running.stream()
                .filter(id -> kafka.partition(id).replicas().isBeingReassigned())
                .forEach(kafka::end);
        moves.updateStates(kafka.partitions());
        return next;
    }

    /**
     * Runs a random number of polls and interrupts the next one, so that some of its partitions are done, some are in
     * progress and some have not started.
     */
    void breakOff(Random random) {
        int looks = random.nextInt(30);
        while (looks-- > 0 && !moves.isComplete()) {
            look();
        }
        for (ReassignmentOperation broken : moves.nextOperations(limits)) {
            List<PartitionId> ended = new ArrayList<>(broken.partitions());
            ended.removeIf(id -> random.nextBoolean());
            List<PartitionId> begun = new ArrayList<>(broken.partitions());
            begun.removeIf(id -> ended.contains(id) || random.nextBoolean());
            kafka.carryOut(broken, ended);
            kafka.begin(broken, begun);
        }
        moves.updateStates(kafka.partitions());
    }

    ReassignmentScheduler moves() {
        return moves;
    }
}

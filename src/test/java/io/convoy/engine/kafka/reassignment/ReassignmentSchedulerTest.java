package io.convoy.engine.kafka.reassignment;

import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersInRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.brokersWithoutRacks;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyPartition;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.healthyTopic;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.initialRequest;
import static io.convoy.engine.kafka.reassignment.ReassignmentFixtures.plan;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaModel;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.placement.SourceAndDestination;
import io.convoy.engine.kafka.reassignment.ReassignmentOperation.Phase;
import io.convoy.engine.kafka.reassignment.ReassignmentScheduler.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ReassignmentSchedulerTest {

    private static final SourceAndDestination SIDES =
            new SourceAndDestination(brokersInRacks(1, "a", "b", "c"), brokersInRacks(11, "a", "b", "c"));

    @Test
    void aLargePartitionDoesNotDelaySmallOnes() {
        List<PartitionState> partitions = healthyTopic("small", 20, "1MiB", 1, 2, 3);
        PartitionState large = healthyPartition("large", 0, "900GiB", 1, 2, 3);
        partitions.add(large);
        KafkaModel kafka = model(partitions);
        ReassignmentScheduler scheduler = new ReassignmentScheduler(plan(initialRequest(partitions, SIDES)));

        for (int poll = 0; poll < 200 && scheduler.pendingCount() > 1; poll++) {
            for (ReassignmentOperation next : scheduler.nextOperations(new Limits(2, 1))) {
                List<PartitionId> small = next.partitions().stream()
                        .filter(id -> !id.equals(large.id()))
                        .toList();
                kafka.execute(next, small);
                if (next.partitions().contains(large.id())) {
                    kafka.beginOperation(next, List.of(large.id()));
                }
            }
            scheduler.updateStates(kafka.partitions());
        }

        assertThat(scheduler.startedPartitions()).containsExactly(large.id());
        assertThat(scheduler.pendingCount()).isEqualTo(1);
    }

    @Test
    void partitionsDoNotPileUpBeforeASlowLastPhaseAndBelongToFewTopics() {
        List<PartitionState> partitions = new ArrayList<>();
        for (int index = 0; index < 300; index++) {
            partitions.add(healthyPartition("topic" + index % 5, index / 5, (index + 1) + "MiB", 1, 2, 3));
        }
        KafkaModel kafka = model(partitions);
        ReassignmentScheduler scheduler = new ReassignmentScheduler(plan(initialRequest(partitions, SIDES)));

        for (int poll = 0; poll < 100; poll++) {
            scheduler.nextOperations(new Limits(1, 1)).stream()
                    .filter(next -> next.phase() != Phase.FINISH)
                    .forEach(next -> kafka.execute(next, List.copyOf(next.partitions())));
            scheduler.updateStates(kafka.partitions());
        }

        assertThat(scheduler.startedPartitions()).hasSizeBetween(9, 18).allMatch(id -> id.topic()
                .equals("topic4"));
    }

    /** A partition starts only after it was listed, so a sender without one would be idle. */
    @Test
    void aShortListOfUpcomingPartitionsServesEverySender() {
        List<PartitionState> partitions = healthyTopic("first", 9, "1MiB", 1, 2, 3);
        partitions.addAll(healthyTopic("second", 9, "1MiB", 2, 3, 1));
        partitions.addAll(healthyTopic("third", 9, "1MiB", 3, 1, 2));
        SourceAndDestination sides = new SourceAndDestination(brokersWithoutRacks(1, 3), brokersWithoutRacks(11, 6));

        List<PartitionId> upcoming = new ReassignmentScheduler(plan(initialRequest(partitions, sides))).listUpcoming(3);

        assertThat(upcoming).extracting(PartitionId::topic).containsExactlyInAnyOrder("first", "second", "third");
    }

    @Test
    void noBrokerExceedsItsLimitOfConcurrentCopies() {
        List<PartitionState> partitions = healthyTopic("orders", 30, "1GiB", 1, 2, 3);
        partitions.addAll(healthyTopic("views", 30, "1GiB", 2, 3, 1));
        ReassignmentScheduler scheduler = new ReassignmentScheduler(plan(initialRequest(partitions, SIDES)));

        List<ReassignmentOperation> next = scheduler.nextOperations(new Limits(4, 1));
        List<ReassignmentOperation> again = scheduler.nextOperations(new Limits(4, 1));

        ReassignmentOperation.Add add = (ReassignmentOperation.Add) next.get(0);
        Map<BrokerId, Long> received = add.replicas().replicas().values().stream()
                .collect(Collectors.groupingBy(replicas -> replicas.get(0), Collectors.counting()));
        assertThat(next).hasSize(1);
        assertThat(add.partitions()).hasSize(8);
        assertThat(received.values()).allMatch(count -> count <= 4);
        assertThat(again)
                .as("what is not seen yet is asked for again, and nothing more")
                .isEqualTo(next);
    }

    @Test
    void aPartitionGoesThroughItsPhasesWhileOthersHaveNotBegun() {
        List<PartitionState> partitions = healthyTopic("orders", 12, "1GiB", 1, 2, 3);
        KafkaModel kafka = model(partitions);
        ModelReassignment move =
                new ModelReassignment(plan(initialRequest(partitions, SIDES)), kafka, new Limits(1, 1));

        List<List<Phase>> polls = new ArrayList<>();
        for (int poll = 0; poll < 4; poll++) {
            polls.add(move.poll().stream().map(ReassignmentOperation::phase).toList());
        }

        assertThat(polls)
                .containsExactly(
                        List.of(Phase.ADD),
                        List.of(Phase.ELECT, Phase.ADD),
                        List.of(Phase.FINISH, Phase.ELECT, Phase.ADD),
                        List.of(Phase.FINISH, Phase.ELECT, Phase.ADD));
    }

    @Test
    void internalTopicsGoLastAndOneByOne() {
        List<PartitionState> partitions = healthyTopic("orders", 5, "1GiB", 1, 2, 3);
        partitions.addAll(healthyTopic("__consumer_offsets", 3, "9GiB", 1, 2, 3));

        List<ReassignmentOperation> asked =
                ModelReassignment.execute(plan(initialRequest(partitions, SIDES)), model(partitions));

        List<Set<PartitionId>> added = asked.stream()
                .filter(move -> move.phase() == Phase.ADD)
                .map(ReassignmentOperation::partitions)
                .toList();
        assertThat(added.subList(added.size() - 3, added.size()))
                .allSatisfy(ids -> assertThat(ids).hasSize(1).allMatch(PartitionId::isInternal));
        assertThat(added.subList(0, added.size() - 3))
                .allSatisfy(ids -> assertThat(ids).noneMatch(PartitionId::isInternal));
    }

    @Test
    void onePollChangesFewLeadersPerBroker() {
        List<PartitionState> partitions = healthyTopic("orders", 9, "1GiB", 1, 2, 3);

        List<ReassignmentOperation> asked =
                ModelReassignment.execute(plan(initialRequest(partitions, SIDES)), model(partitions));

        assertThat(asked.stream().filter(move -> move.phase() == Phase.ELECT))
                .hasSize(9)
                .allSatisfy(move -> assertThat(move.partitions()).hasSize(1));
    }

    private static KafkaModel model(List<PartitionState> partitions) {
        return new KafkaModel(partitions, SIDES, state -> {});
    }
}

package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.ConsumptionSnapshot;
import io.convoy.migration.execution.notes.StepObjection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NewTopicsTest {

    private final CutoverRig rig = new CutoverRig(Optional.empty(), "orders", "refunds");

    @Test
    void aTopicThatTheLastReadingLackedIsAwaitedUntilGroupsCanHaveFoundIt() {
        observeSource("orders");
        rig.clusters.write(OLD, "orders", 1);
        rig.clusters.write(OLD, "refunds", 1);
        assertThat(findAwaited(OLD, NEW)).containsExactly("order:refunds");

        observeSource("orders", "refunds");
        assertThat(findAwaited(OLD, NEW)).containsExactly("order:refunds");

        rig.now = rig.now.plus(NewTopics.DISCOVERY_TIME);
        assertThat(findAwaited(OLD, NEW)).isEmpty();
    }

    @Test
    void aReturningApplicationDoesNotWaitForATopicThatOnlyTheDestinationHas() {
        observeSource("orders");
        rig.clusters.write(NEW, "refunds", 1);

        assertThat(findAwaited(NEW, OLD)).isEmpty();
    }

    private void observeSource(String... topics) {
        SourcePaces.observe(
                new ConsumptionSnapshot(rig.clusters.readConsumption(OLD).selectLogs(Set.of(topics)), List.of()),
                rig.nextContext());
    }

    private List<String> findAwaited(String from, String to) {
        return new CutoverPoll(rig.step(), rig.nextContext(), rig.clusters, List.of())
                .lastRecords(from, to).findLongBacklogs(Set.of("orders", "refunds")).stream()
                        .map(StepObjection::name)
                        .toList();
    }
}

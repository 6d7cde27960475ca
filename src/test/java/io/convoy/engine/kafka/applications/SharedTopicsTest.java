package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.twoclusters.ClientQuietTime;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.TopicSelection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedTopicsTest {

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders");

    @Test
    @Tag("slow")
    void aFailedWriterIsNamedAndKeepsItsWayBackUntilTheRateRecovers() {
        moveWriters(() -> 20, () -> 10);

        Outcome.NeedsOperator outcome = (Outcome.NeedsOperator) rig.pollFor(Duration.ofHours(2));

        assertThat(outcome.conditions()).extracting(Condition::code).containsOnly("APPLICATION_STALLED");
        assertThat(outcome.request().instructions())
                .anyMatch(line -> line.matches("till: .*from 400 to 200.*--application till --go-back"));
        rig.beforePoll = () -> rig.clusters.write(NEW, "orders", 20);
        assertThat(rig.pollFor(Duration.ofMinutes(10))).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void theStepEndsAfterTheQuietTimeAndListsTheUnprovenWriters() {
        moveWriters(() -> 20, () -> 20);

        assertThat(rig.pollFor(ClientQuietTime.of(rig.cluster).minus(rig.pollInterval)))
                .asString()
                .contains("the way back stays open");
        assertThat(rig.status("till").goBackRefusal()).isEmpty();
        assertThat(((Outcome.Done) rig.pollFor(Duration.ofMinutes(1))).evidence())
                .contains("Moved without proof: shop, till");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10, 50})
    void randomBurstsAreNoFall(int pollsPerBurst) {
        Random random = new Random(pollsPerBurst);
        IntSupplier load = () -> random.nextInt(pollsPerBurst) == 0 ? 1_000 : 1;
        moveWriters(load, load);

        for (int poll = 0; poll < 200; poll++) {
            assertThat(rig.poll().conditions()).isEmpty();
        }
    }

    private void moveWriters(IntSupplier before, IntSupplier after) {
        rig.ordered = TopicSelection.COMPACTED;
        rig.declare("shop, writes: [orders]", "till, writes: [orders]");
        rig.beforePoll = () -> {
            rig.clusters.write(OLD, "orders", before.getAsInt());
            rig.clusters.copyAll();
        };
        rig.pollFor(Duration.ofMinutes(10));
        // The owners answer some time after they have moved.
        rig.beforePoll = () -> rig.clusters.write(NEW, "orders", after.getAsInt());
        rig.pollFor(Duration.ofMinutes(4));
        List.of("shop", "till").forEach(rig::answerWithoutPoll);
        rig.poll();
    }
}

package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.InterruptionCause;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StopRequestTest {

    @Test
    void aProducerIsNotKeptDownUntilABatchJobsNextRun() {
        CutoverRig rig = prepare(Optional.empty());
        rig.clusters.read(NEW, "job", "orders");
        rig.answer("job", "MOVE");
        assertThat(rig.questions()).containsExactly("shop STOP");

        rig.clusters.leave(OLD, "job");
        rig.clusters.write(OLD, "orders", 1);
        assertThat(rig.questions()).isEmpty();

        rig.answerWithoutPoll("shop");
        rig.pollFor(Duration.ofSeconds(70));
        assertThat(rig.question("shop")).startsWith("Start shop in old");
        rig.answer("shop", "START");
        assertThat(rig.questions()).isEmpty();

        rig.clusters.read(OLD, "job", "orders");
        assertThat(rig.questions()).containsExactly("shop STOP");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aConsumerIsNotKeptDownByABrokenMirror(boolean isDestinationDown) {
        CutoverRig rig = prepare(Optional.of(""));
        rig.answer("job", "STOP");
        rig.clusters.leave(OLD, "job");
        rig.interrupt(new Interruption(
                InterruptionCause.CLOSED_GATE, KafkaCode.MIRROR_UNHEALTHY.toCondition("A task has failed")));
        assertThat(((Outcome.Waiting) rig.poll()).progress().detail()).containsOnlyOnce("A task has failed");
        rig.clusters.isDestinationDown = isDestinationDown;

        rig.settle();

        assertThat(rig.question("job")).startsWith("Start job in old");
        assertThat(ReleasedGroups.listIn(rig.nextContext().notes())).isEmpty();
    }

    private static CutoverRig prepare(Optional<String> prefix) {
        CutoverRig rig = new CutoverRig(prefix, "orders");
        rig.declare("shop, writes: [orders]", "job, groups: [job]");
        rig.clusters.read(OLD, "job", "orders");
        return rig;
    }
}

package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.twoclusters.TestMirrorHistory;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.TwoClusterStep.MoveApplications;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IncompleteCopyCutoverTest {

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders", "logs");

    @BeforeEach
    void startAReader() {
        rig.declare("mail, groups: [mail]");
        rig.clusters.read(OLD, "mail", "orders");
    }

    @Test
    void onlyTheTopicsOwnApplicationsWait() {
        rig.clusters.read(OLD, "archive", "logs");
        damage("logs");

        assertThat(rig.questions()).containsExactly("mail STOP");
        assertThat(rig.objections()).containsExactly("topic:logs");
        rig.waive("topic", "logs");
        assertThat(rig.questions()).containsExactly("mail STOP", "unclaimed STOP");
    }

    @Test
    void aStoppedApplicationIsNotReleased() {
        rig.answer("mail", "STOP");
        rig.clusters.leave(OLD, "mail");
        damage("orders");
        rig.pollFor(Duration.ofMinutes(1));
        assertThat(rig.question("mail")).isEmpty();
        rig.waive("proof", "mirror");
        assertThat(rig.questions()).containsExactly("mail START");
    }

    @Test
    void thePointOfNoReturnWaitsAlsoForATopicWithoutReaders() {
        rig.scope = MoveApplications.Scope.READERS;
        damage("logs");
        rig.move("mail", "orders", OLD, NEW);
        rig.confirmation = Optional.of("yes");

        assertThat(rig.objections()).containsExactly("topic:logs");
        rig.waive("topic", "logs");
        assertThat(rig.settle()).isInstanceOf(Outcome.Done.class);
    }

    private void damage(String topic) {
        TestMirrorHistory.storeDamage(topic, rig.nextContext().notes());
    }
}

package io.convoy.engine.kafka.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.Stubs;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RestoredTwoClusterRunTest {

    private final ChangePlan plan = MirrorMakerPlanBuilder.build("fleet", TwoClustersTest.move());
    private final TwoClusterWorld world = new TwoClusterWorld(plan, PaymentsClusterFixture.cluster(), new Random(0));
    private final RunNotes notes = JsonNotes.empty();

    @Test
    void itsDestinationIsNeverTakenForUnused() {
        assertThat(TwoClusterRun.mayDestinationHoldData(plan, notes)).isFalse();
        new RestoredRecord(Instant.EPOCH, true).saveTo(notes);

        assertThat(TwoClusterRun.mayDestinationHoldData(plan, notes)).isTrue();
    }

    @Test
    void aProducerInTheDestinationShowsThatTheMoveWentOn() {
        assertThatThrownBy(() -> probe("provision-dc_new")).isInstanceOf(UnreachableKafkaException.class);
        side("dc_new").liveBrokers.add(1);
        assertThat(probe("provision-dc_new")).isEmpty();

        side("dc_new").createTopic("orders", List.of(1)).hasOwnRecords = true;

        assertThat(probe("make-topics")).extracting(Difference::subject).containsExactly("topic orders");
        assertThat(probe("point-of-no-return")).isEmpty();
    }

    @Test
    void theSourceMustAnswerUntilItsRetirement() {
        side("dc_old").liveBrokers.clear();

        assertThatThrownBy(() -> probe("point-of-no-return")).isInstanceOf(UnreachableKafkaException.class);
        assertThatThrownBy(() -> probe("quiet-dc_old")).isInstanceOf(UnreachableKafkaException.class);
        assertThat(probe("retire-dc_old")).isEmpty();
    }

    private SimulatedKafka side(String datacenter) {
        return (SimulatedKafka) world.openSide(at("make-topics").context(), datacenter);
    }

    private List<Difference> probe(String step) {
        return new TwoClusterRestoreProbe(
                        world,
                        new ProvisionerSelector(() ->
                                Stubs.create(Provisioner.class, (method, arguments) -> new ProvisionState.Absent())))
                .findLaterProgress(at(step).position(), at(step).context());
    }

    private PlanPosition at(String step) {
        return PlanPosition.at(plan, step, RunState.Direction.FORWARD, world.cluster(), notes, Instant.EPOCH);
    }
}

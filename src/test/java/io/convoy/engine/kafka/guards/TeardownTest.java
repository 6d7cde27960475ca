package io.convoy.engine.kafka.guards;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.StepId;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.ProvisionerSelector;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** When a cluster that cannot be read may be deleted all the same. */
class TeardownTest {

    private static final Cluster CLUSTER = PaymentsClusterFixture.cluster();
    private static final RetireNodes STEP = new RetireNodes(
            "dc_old", "kafka", "4.3.1", MigrationNodes.of(CLUSTER).sourceNodes());
    private static final Supplier<Optional<Outcome>> HOLDS = Optional::empty;
    private static final Supplier<Optional<Outcome>> UNREADABLE = TeardownTest::failToRead;

    private final RunNotes notes = JsonNotes.empty();
    private ProvisionState nodes = new ProvisionState.Present("");
    private Instant now = Instant.EPOCH;

    @Test
    void aProofThatWasStoredBeforeACrashLetsTheDeletionFinish() {
        assertThat(check(HOLDS)).as("the proof is stored first").isPresent();
        nodes = new ProvisionState.Stopped("");

        assertThat(check(UNREADABLE)).isEmpty();
        now = now.plus(Duration.ofDays(1));
        assertThat(check(UNREADABLE)).isEmpty();
    }

    @Test
    void aProofFromABackupDoesNotCount() {
        check(HOLDS);
        check(HOLDS);
        now = now.plusSeconds(1);
        new RestoredRecord(now, true).saveTo(notes);
        nodes = new ProvisionState.Stopped("");

        assertIsNotDeletedUnread();
    }

    @Test
    void aProofOnWhichTheStepNeverActedExpires() {
        check(HOLDS);
        now = now.plus(Duration.ofDays(1));
        nodes = new ProvisionState.Stopped("");

        assertIsNotDeletedUnread();
    }

    @Test
    void neitherRunningNodesNorAFailingProvisionerExcuseAFailedRead() {
        check(HOLDS);
        assertThat(check(HOLDS)).isEmpty();

        assertIsNotDeletedUnread();
        nodes = new ProvisionState.Failed("timeout");
        assertIsNotDeletedUnread();
    }

    @Test
    void anObjectionWithdrawsTheProof() {
        check(HOLDS);
        check(HOLDS);
        assertThat(check(() -> Optional.of(Outcome.waiting("late write", Duration.ZERO))))
                .isPresent();
        nodes = new ProvisionState.Stopped("");

        assertIsNotDeletedUnread();
    }

    @Test
    void brokersThatNeverFormedAClusterOrAreGoneNeedNoProof() {
        assertThat(check(false, UNREADABLE)).isEmpty();
        nodes = new ProvisionState.Absent();
        assertThat(check(UNREADABLE)).isEmpty();
    }

    private static Optional<Outcome> failToRead() {
        throw new UnreachableKafkaException("no answer");
    }

    private void assertIsNotDeletedUnread() {
        assertThatThrownBy(() -> check(UNREADABLE)).isInstanceOf(UnreachableKafkaException.class);
    }

    private Optional<Outcome> check(Supplier<Optional<Outcome>> proof) {
        return check(true, proof);
    }

    private Optional<Outcome> check(boolean mayHoldData, Supplier<Optional<Outcome>> proof) {
        StepContext context = new StepContext(
                StepDriver.RUN,
                new StepId("retire"),
                RunState.Direction.FORWARD,
                CLUSTER,
                1,
                now,
                now,
                Optional.empty(),
                notes);
        return new ClusterTeardownCheck(new ProvisionerSelector(() -> new ObservingProvisioner(order -> nodes)))
                .check(STEP, mayHoldData, context, proof);
    }
}

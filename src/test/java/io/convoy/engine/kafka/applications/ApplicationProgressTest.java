package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.applications.ApplicationStatus.State;
import io.convoy.migration.execution.run.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplicationProgressTest {

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders");
    private final FakeClusterPair clusters = rig.clusters;

    @BeforeEach
    void runABusyWriterAndItsReader() {
        rig.declare("shop, writes: [orders]", "mail, groups: [mail]");
        rig.beforePoll = () -> {
            writeAndCopy();
            clusters.read(OLD, "mail", "orders");
        };
        IntStream.range(0, 100).forEach(count -> rig.poll());
        rig.answer("mail", "STOP");
        rig.beforePoll = this::writeAndCopy;
        clusters.leave(OLD, "mail");
        clusters.read(NEW, "mail", "orders");
        rig.answer("mail", "START");
    }

    @Test
    void aConsumerThatJoinsButCommitsNothingHoldsUpItsWriterUntilItIsWaived() {
        assertThat(awaitObjections()).containsExactly("progress:mail");
        assertThat(rig.questions()).isEmpty();

        rig.waive("progress", "mail");

        assertThat(rig.questions()).containsExactly("shop STOP");
        assertThat(rig.status("mail").state()).isEqualTo(State.ACCEPTED);
    }

    @Test
    void aConsumerLosesItsProofOnlyWhileRecordsWaitForIt() {
        catchUp();
        assertThat(awaitObjections()).isEmpty();
        assertThat(rig.status("mail").state()).isEqualTo(State.PROVEN);

        writeAndCopy();

        assertThat(awaitObjections()).containsExactly("progress:mail");
    }

    @Test
    void aWriterIsNotReleasedOnACommitDuringAnOutageOfConvoy() {
        catchUp();
        rig.settle();
        writeAndCopy();
        catchUp();
        writeAndCopy();
        rig.now = rig.now.plusSeconds(7200);
        rig.poll();

        assertThat(rig.status("shop").toString()).contains("Do not stop it yet");

        catchUp();
        rig.answer("shop", "STOP");
        assertThat(rig.questions()).containsExactly("shop START");
    }

    @Test
    void aProducerIsProvenByItsOwnRecordsAndNotByCopies() {
        rig.beforePoll = () -> {
            writeAndCopy();
            clusters.read(NEW, "mail", "orders");
        };
        rig.answer("shop", "STOP");
        catchUp();
        rig.answer("shop", "START");
        assertThat(awaitObjections()).containsExactly("progress:shop");

        clusters.write(NEW, "orders", 1);

        rig.poll();
        assertThat(rig.status("shop").state()).isEqualTo(State.PROVEN);
    }

    @Test
    void aProducerWhoseOwnerAnswersLongAfterItsStopMustStillWrite() {
        catchUp();
        awaitObjections();
        rig.answer("shop", "STOP");
        rig.answer("shop", "START");

        assertThat(awaitObjections()).containsExactly("progress:shop");
    }

    @Test
    void aProducerThatHadFallenIdleBeforeItWasAskedIsAccepted() {
        rig.beforePoll = () -> {};
        awaitObjections();
        catchUp();
        rig.answer("shop", "STOP");
        rig.answer("shop", "START");

        assertThat(rig.finish()).isInstanceOf(Outcome.Done.class);
        assertThat(rig.status("shop").state()).isEqualTo(State.ACCEPTED);
    }

    private void catchUp() {
        rig.beforePoll = () -> {};
        clusters.read(NEW, "mail", "orders");
    }

    private void writeAndCopy() {
        List.of(OLD, NEW).forEach(side -> clusters.write(side, "orders", 5));
        clusters.copyAll();
    }

    private List<String> awaitObjections() {
        rig.settle();
        rig.settle();
        return rig.objections();
    }
}

package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.NO;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.POSSIBLY;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.UNKNOWN;
import static io.convoy.program.scheduling.triage.Triage.TriageVerdict.YES;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.notes.Incident;
import io.convoy.migration.execution.notes.NetworkFault;
import io.convoy.program.scheduling.triage.TriageRig;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ApplicationConditionsTest {

    private static final NetworkFault STALL =
            new NetworkFault(NetworkFault.Kind.MIRROR_STALLED, "No copy", "Check it", "7");

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders");
    private final TriageRig triage = new TriageRig(rig.nextContext().notes(), new ApplicationConditions());

    @BeforeEach
    void startAWriterAndItsReader() {
        rig.declare("shop, writes: [orders]", "mail, groups: [mail]");
        rig.clusters.read(OLD, "mail", "orders");
    }

    @Test
    void anApplicationMayBeDownOnceItIsAskedAndIsDownOnceItAnswers() {
        rig.settle();
        assertThat(triage.assess()).containsExactly(POSSIBLY, NO, POSSIBLY);
        rig.answer("mail", "STOP");
        assertThat(triage.assess()).containsExactly(YES, NO, NO);
    }

    @Test
    void aStoppedWriterThatWaitsForItsLastRecordCannotWait() {
        rig.move("mail", "orders", OLD, NEW);
        rig.answer("shop", "STOP");
        rig.clusters.write(OLD, "orders", 1);

        assertThat(rig.firstObjections()).isNotEmpty();
        assertThat(triage.assess()).containsExactly(YES, NO, NO);
        assertThat(describeClients()).contains("shop");
    }

    @Test
    void aStalledMirrorNamesTheMovedConsumersAndNoLossOfReplicas() {
        rig.move("mail", "orders", OLD, NEW);
        triage.findFaults(60, STALL);

        assertThat(triage.assess()).containsExactly(POSSIBLY, UNKNOWN, NO);
        assertThat(describeClients()).contains("mail");
    }

    @Test
    void aWorkerThatRestartsIsNoIncident() {
        triage.findFaults(50, STALL);

        assertThat(triage.assess()).containsExactly(NO, NO, YES);
        assertThat(Incident.listIn(rig.nextContext().notes())).isEmpty();
    }

    private String describeClients() {
        return triage.read(Condition.Audience.CLUSTER).assessClients().reason();
    }
}

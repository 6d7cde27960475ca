package io.convoy.migration.execution.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.convoy.TestClusters;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.notes.FreezeCycle;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.SamplePlans;
import io.convoy.migration.plan.model.Undo;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaPermissions;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class AftercareCyclesTest {

    @Inject
    RunRig.Factory rigs;

    @Inject
    AftercareStreams streams;

    @Inject
    SchemaPermits permits;

    @Inject
    SchemaPermissions permissions;

    private RunId run;
    private ClusterName cluster;

    @BeforeEach
    void endARun() {
        RunRig rig = rigs.startRun(name -> RunRig.plan(
                name,
                List.of(SamplePlans.step(
                        "010-release", new CassandraStep.ReleaseSchema(), Undo.none("It changes no data.")))));
        run = rig.run;
        cluster = RunRig.inTransaction(() -> rig.store.findRun(rig.run))
                .orElseThrow()
                .cluster();
        rig.endAndCheckHistory();
    }

    @Test
    void theRepairWaitsForAnOpenPermitAndRefusesOthersUntilItEnds() {
        Permit permit = permits.grant(cluster, Duration.ofMinutes(5), "drop", RunRig.ANN);
        assertThat(mayStream(Instant.now(), false)).isFalse();
        assertThat(allowsChanges()).isFalse();

        permits.returnPermit(cluster, permit.id(), RunRig.ANN);
        assertThat(mayStream(Instant.now(), false)).isTrue();
        assertThat(permissions.permissionFor(cluster).awaitsGap()).isTrue();

        assertThat(mayStream(Instant.now(), true)).isTrue();
        assertThat(allowsChanges()).isTrue();
    }

    @Test
    void theLeaseOfARepairThatIsNoLongerPolledExpires() {
        assertThat(mayStream(Instant.now().minus(FreezeCycle.LEASE_TIME), false))
                .isTrue();

        assertThat(allowsChanges()).isTrue();
    }

    private boolean allowsChanges() {
        return permissions.readPermissions(Set.of(cluster)).apply(cluster).allowed();
    }

    private boolean mayStream(Instant now, boolean isLast) {
        return streams.supervise(
                new AftercareStreams.Poll(
                        TestClusters.withTargetDatacenter(cluster.value()), run, Duration.ofHours(2), now, true),
                gate -> gate.requestStart().isPresent(),
                result -> isLast);
    }
}

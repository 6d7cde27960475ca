package io.convoy.migration.schema.freeze;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.PostgresForTests;
import io.convoy.ShiftedClock;
import io.convoy.TestClusters;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.lease.AssumedLeaseHolders;
import io.convoy.migration.execution.lease.LeaseHolders;
import io.convoy.migration.execution.lease.LeaseKind;
import io.convoy.migration.execution.lease.LeaseReconciler;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Undo;
import io.convoy.migration.schema.freeze.FreezeProgress.Enforced;
import io.convoy.migration.schema.freeze.FreezeProgress.NotEnforced;
import io.convoy.migration.schema.freeze.FreezeProgress.Released;
import io.convoy.migration.schema.freeze.FreezeProgress.WaitingForPermits;
import io.convoy.migration.schema.permits.FreezeProtection;
import io.convoy.migration.schema.permits.OperatorFreeze;
import io.convoy.migration.schema.permits.Permit;
import io.convoy.migration.schema.permits.SchemaFreeze;
import io.convoy.migration.schema.permits.SchemaPermission;
import io.convoy.migration.schema.permits.SchemaPermissions;
import io.convoy.migration.schema.permits.SchemaPermits;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class SchemaFreezeTest {

    private static final Actor JOB = new Actor("nightly-load");
    private static final Actor OPERATOR = new Actor("ann");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Inject
    SchemaFreezes freezes;

    @Inject
    SchemaPermits permits;

    @Inject
    SchemaPermissions permissions;

    @Inject
    FreezeReconciler freezeReconciler;

    @Inject
    OperatorFreezes operatorFreezes;

    @Inject
    OriginalGuardrailStore originals;

    @Inject
    FakeGuard guard;

    @Inject
    AssumedLeaseHolders holders;

    @Inject
    LeaseReconciler reconciler;

    @Inject
    LeaseKind<SchemaFreeze> freezeLeases;

    @Inject
    ShiftedClock clock;

    private final RunId run = RunId.random();
    private Cluster cluster;
    private ClusterName name;

    @BeforeEach
    void threeNodesThatLetDropsPassExceptTheLast() {
        cluster = TestClusters.withTargetDatacenter(
                "fake-" + run.value().toString().substring(0, 8));
        name = cluster.name();
        guard.addNode(name, "127.67.0.1", true);
        guard.addNode(name, "127.67.0.2", true);
        guard.addNode(name, "127.67.0.3", false);
    }

    @AfterEach
    void release() {
        clock.reset();
        guard.markUp("127.67.0.2");

        freezes.release(cluster, run);
        operatorFreezes.liftFreeze(cluster, OPERATOR);
    }

    @Test
    void aFreezeIsEnforcedOnEveryNodeAndItsReleaseRestoresEachNodesSetting() {
        FreezeProgress frozen = freezes.advance(cluster, run, "rebuild of dc_new");

        assertThat(frozen).isInstanceOf(Enforced.class);
        assertThat(guard.allowsDrops(name)).isFalse();
        assertThat(permissions.permissionFor(name).allowed()).isFalse();
        assertThat(permissions.permissionFor(name).reason()).contains("rebuild of dc_new");

        FreezeProgress released = freezes.release(cluster, run);

        assertThat(released).isEqualTo(new Released(List.of()));
        assertThat(guard.readSetting(name, "127.67.0.1")).isEqualTo("true");
        assertThat(guard.readSetting(name, "127.67.0.3")).isEqualTo("false");
        assertThat(permissions.permissionFor(name)).isEqualTo(SchemaPermission.ALLOWED);
        assertThat(originals.listByCluster(name)).isEmpty();
        assertThat(freezes.release(cluster, run)).isEqualTo(new Released(List.of()));
    }

    @Test
    void revokedPermissionsAreStoredFirstAndTheFreezeLastsUntilAllAreBack() {
        DropGrant owner = new DropGrant("owner", "data/shop", true);
        DropGrant creator = new DropGrant("job", "data/shop/new", true);
        guard.setProtection(name, FreezeProtection.REVOKED_PERMISSIONS);
        guard.dropGrantsOf(name).add(owner);
        guard.setFailing(name, true);
        assertThatThrownBy(() -> freezes.advance(cluster, run, "rebuild")).hasMessage("connection lost");
        guard.setFailing(name, false);
        assertThat(freezes.advance(cluster, run, "rebuild").describe()).contains("TRUNCATE is not refused");

        guard.dropGrantsOf(name).add(creator);
        reconciler.reconcile(freezeLeases, cluster);
        assertThat(guard.dropGrantsOf(name)).isEmpty();

        guard.setFailing(name, true);
        assertThatThrownBy(() -> freezes.release(cluster, run)).hasMessage("connection lost");
        assertThat(permissions.permissionFor(name).allowed()).isFalse();
        guard.setFailing(name, false);
        assertThat(freezes.release(cluster, run)).isEqualTo(new Released(List.of(), 2));
        assertThat(guard.dropGrantsOf(name)).containsExactlyInAnyOrder(owner, creator);
    }

    @Test
    void revokedPermissionsComeBackOnlyWhenTheOperatorsFreezeHasEndedToo() {
        DropGrant owner = new DropGrant("owner", "data", false);
        guard.setProtection(name, FreezeProtection.REVOKED_PERMISSIONS);
        guard.dropGrantsOf(name).add(owner);
        freezes.advance(cluster, run, "rebuild");
        assertThat(freezeForAnHour().protection()).contains(FreezeProtection.REVOKED_PERMISSIONS);

        freezes.release(cluster, run);
        assertThat(guard.dropGrantsOf(name)).isEmpty();

        assertThat(operatorFreezes.liftFreeze(cluster, OPERATOR)).isTrue();
        assertThat(guard.dropGrantsOf(name)).containsExactly(owner);
    }

    @Test
    void aFreezeThatOnlyStopsPermitsLetsTheRunContinueButIsNotReportedAsEnforced() {
        guard.setProtection(name, FreezeProtection.PERMITS_ONLY);

        assertThat(freezes.advance(cluster, run, "rebuild").isComplete()).isTrue();
        assertThat(freezeForAnHour()).satisfies(freeze -> {
            assertThat(freeze.protection()).contains(FreezeProtection.PERMITS_ONLY);
            assertThat(freeze.enforcedAt()).isEmpty();
        });
    }

    @Test
    void aFreezeWaitsForOpenPermitsAndIsEnforcedOnceTheyAreReturnedOrExpired() {
        Permit returned = permits.grant(name, MINUTE, "drop staging tables", JOB);
        Permit forgotten = permits.grant(name, MINUTE, "drop more", JOB);

        assertThat(freezes.advance(cluster, run, "rebuild"))
                .isEqualTo(new WaitingForPermits(List.of(returned, forgotten)));
        assertThat(guard.allowsDrops(name)).isTrue();

        permits.returnPermit(name, returned.id(), JOB);
        permits.returnPermit(name, returned.id(), JOB);
        assertThat(freezes.advance(cluster, run, "rebuild")).isEqualTo(new WaitingForPermits(List.of(forgotten)));

        clock.advance(MINUTE.plusSeconds(1));
        assertThat(freezes.advance(cluster, run, "rebuild")).isInstanceOf(Enforced.class);
    }

    @Test
    void noPermitIsGrantedOrRenewedOnceAFreezeIsRequested() {
        Permit permit = permits.grant(name, MINUTE, "drop staging tables", JOB);
        freezes.requestFreeze(name, run, "rebuild");

        assertThatThrownBy(() -> permits.grant(name, MINUTE, "drop", JOB))
                .isInstanceOfSatisfying(Refusal.class, SchemaFreezeTest::isLocked);
        assertThatThrownBy(() -> permits.renew(name, permit.id(), MINUTE, JOB))
                .isInstanceOfSatisfying(Refusal.class, SchemaFreezeTest::isLocked);
        permits.returnPermit(name, permit.id(), JOB);
    }

    private static void isLocked(Refusal refusal) {
        assertThat(refusal.kind()).isEqualTo(Refusal.Kind.LOCKED);
        assertThat(refusal.retryAfter()).isPresent();
    }

    @Test
    void anotherRunCanNeitherTakeOverNorReleaseAFreeze() {
        freezes.advance(cluster, run, "rebuild");
        RunId other = RunId.random();

        assertThatThrownBy(() -> freezes.requestFreeze(name, other, "another rebuild"))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.kind()).isEqualTo(Refusal.Kind.CONFLICT));
        freezes.release(cluster, other);

        assertThat(guard.allowsDrops(name)).isFalse();
    }

    @Test
    void anEnforcedSettingSeenAfterACrashNeverReplacesTheOriginal() {
        freezes.advance(cluster, run, "rebuild");

        freezes.enforce(cluster, run);
        freezes.release(cluster, run);

        assertThat(guard.readSetting(name, "127.67.0.1")).isEqualTo("true");
    }

    @Test
    void aFreezeWithAnUnreachableNodeIsNotEnforced() {
        guard.markDown("127.67.0.2");

        FreezeProgress progress = freezes.advance(cluster, run, "rebuild");

        assertThat(progress).isInstanceOfSatisfying(NotEnforced.class, missing -> assertThat(missing.nodes())
                .extracting(NodeGuardrails::node)
                .containsExactly("127.67.0.2"));
        assertThat(progress.describe()).contains("127.67.0.2 (not reachable: connection refused)");
    }

    @Test
    void aNodeThatRestartsOrJoinsDuringAFreezeIsFrozenAgainAndLaterRestored() {
        freezes.advance(cluster, run, "rebuild");
        guard.addNode(name, "127.67.0.1", true);
        guard.addNode(name, "127.67.1.1", true);

        reconciler.reconcile(freezeLeases, cluster);

        assertThat(guard.allowsDrops(name)).isFalse();
        freezes.release(cluster, run);
        assertThat(guard.readSetting(name, "127.67.1.1")).isEqualTo("true");
    }

    @Test
    void aNodeThatWasCutOffAtTheReleaseGetsItsOwnSettingBackLater() {
        freezes.advance(cluster, run, "rebuild");
        guard.markDown("127.67.0.2");
        assertThat(freezes.release(cluster, run))
                .isInstanceOfSatisfying(Released.class, released -> assertThat(released.unreachableNodes())
                        .hasSize(1));
        assertThat(originals.listClustersWithLeftovers()).contains(name);

        guard.markUp("127.67.0.2");
        assertThat(permissions.readPermissions(Set.of(name)).apply(name).reason())
                .contains("may still refuse drops");
        freezeReconciler.restoreLeftoverNodes(cluster);

        assertThat(permissions.permissionFor(name).allowed()).isTrue();
        assertThat(guard.readSetting(name, "127.67.0.2")).isEqualTo("true");
        assertThat(originals.listClustersWithLeftovers()).doesNotContain(name);
    }

    @Test
    void aFreezeWhoseRunIsGoneIsReleased() {
        freezes.advance(cluster, run, "rebuild");
        holders.endRun(run);

        reconciler.reconcile(freezeLeases, cluster);

        assertThat(freezes.find(name)).isEmpty();
        assertThat(guard.readSetting(name, "127.67.0.1")).isEqualTo("true");
    }

    @Test
    void aFreezeWhoseStepWasOverriddenIsEnforcedOnTheNodesThatAnswer() {
        guard.markDown("127.67.0.2");
        freezes.requestFreeze(name, run, "rebuild");

        ChangePlan plan = RunRig.plan(
                name,
                List.of(
                        RunRig.step("freeze", new CassandraStep.FreezeSchema(List.of("old")), Undo.none("None.")),
                        RunRig.step(
                                "freeze-again", new CassandraStep.FreezeSchema(List.of("new")), Undo.none("None."))));
        Position pastFreezeStep = new Position(plan, 1, RunState.Direction.FORWARD);

        new LeaseReconciler(id ->
                        Optional.of(new LeaseHolders.Holder(new RunState.Running(1), Optional.of(pastFreezeStep))))
                .reconcile(freezeLeases, cluster);

        assertThat(guard.readSetting(name, "127.67.0.1")).isEqualTo("false");
    }

    @Test
    void anOperatorsFreezeWaitsForPermitsCoversRestartedNodesAndEndsByItself() {
        Permit permit = permits.grant(name, MINUTE, "drop staging tables", JOB);

        assertThat(freezeForAnHour().enforcedAt()).isEmpty();
        assertThat(guard.allowsDrops(name)).isTrue();
        assertThatThrownBy(() -> permits.renew(name, permit.id(), MINUTE, JOB)).hasMessageContaining("disk swap");

        permits.returnPermit(name, permit.id(), JOB);
        operatorFreezes.reconcileIfIdle(cluster);
        assertThat(operatorFreezes.find(name).orElseThrow().enforcedAt()).isPresent();
        guard.addNode(name, "127.67.0.1", true);
        operatorFreezes.reconcileIfIdle(cluster);
        freezeReconciler.restoreLeftoverNodes(cluster);
        assertThat(guard.allowsDrops(name)).isFalse();

        clock.advance(Duration.ofMinutes(61));
        assertThat(permissions.permissionFor(name).allowed())
                .as("the nodes still refuse drops")
                .isFalse();
        operatorFreezes.reconcileIfIdle(cluster);
        assertOriginalSettings();
    }

    @Test
    void anOperatorsFreezeOutlastsARunsFreeze() {
        freezes.advance(cluster, run, "rebuild");
        freezeForAnHour();
        assertThat(permissions.permissionFor(name).reason()).contains("rebuild", "disk swap");

        assertThat(freezes.release(cluster, run).isComplete()).isTrue();
        assertThat(guard.allowsDrops(name)).isFalse();

        assertThat(operatorFreezes.liftFreeze(cluster, OPERATOR)).isTrue();
        assertOriginalSettings();
    }

    @Test
    void aRunsFreezeOutlastsAnOperatorsFreeze() {
        freezeForAnHour();
        assertThat(freezes.advance(cluster, run, "rebuild")).isInstanceOf(Enforced.class);

        operatorFreezes.liftFreeze(cluster, OPERATOR);
        assertThat(guard.allowsDrops(name)).isFalse();
        assertThat(permissions.permissionFor(name).allowed()).isFalse();

        freezes.release(cluster, run);
        assertOriginalSettings();
    }

    private OperatorFreeze freezeForAnHour() {
        return operatorFreezes.setFreeze(cluster, "disk swap", clock.instant().plus(Duration.ofHours(1)), OPERATOR);
    }

    private void assertOriginalSettings() {
        assertThat(guard.readSetting(name, "127.67.0.1")).isEqualTo("true");
        assertThat(guard.readSetting(name, "127.67.0.3")).isEqualTo("false");
        assertThat(permissions.permissionFor(name)).isEqualTo(SchemaPermission.ALLOWED);
        assertThat(originals.listByCluster(name)).isEmpty();
    }

    @Test
    void aPermitLastsBetweenTenSecondsAndAnHour() {
        assertThatThrownBy(() -> permits.grant(name, Duration.ofSeconds(9), "drop", JOB))
                .hasMessageContaining("from 10 s to 1 h, not 9 s");
        assertThatThrownBy(() -> permits.grant(name, Duration.ofHours(2), "drop", JOB))
                .hasMessageContaining("to 1 h, not 2 h");
        assertThatThrownBy(() -> permits.grant(name, MINUTE, " ", JOB)).hasMessageContaining("what the permit is for");
    }

    @Test
    void fiftyThreadsAskingWhileAFreezeIsRequestedGetNoPermitAfterIt() throws Exception {
        Queue<Permit> granted = new ConcurrentLinkedQueue<>();
        CountDownLatch start = new CountDownLatch(1);
        ExecutorService threads = Executors.newFixedThreadPool(51);
        List<Future<?>> jobs = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            jobs.add(threads.submit(() -> askUntilRefused(start, granted)));
        }

        start.countDown();
        while (granted.size() < 20) {
            Thread.onSpinWait();
        }
        freezes.requestFreeze(name, run, "rebuild");
        List<Permit> open = freezes.listOpenPermits(name);
        Instant acknowledged = clock.instant();
        FreezeProgress early = freezes.enforce(cluster, run);
        for (Future<?> job : jobs) {
            job.get();
        }
        threads.shutdown();

        assertThat(granted).allSatisfy(permit -> assertThat(permit.grantedAt()).isBeforeOrEqualTo(acknowledged));
        assertThat(open).containsExactlyInAnyOrderElementsOf(granted);
        assertThat(early).isInstanceOf(WaitingForPermits.class);
        assertThat(guard.allowsDrops(name)).isTrue();
        granted.forEach(permit -> permits.returnPermit(name, permit.id(), JOB));
        assertThat(freezes.enforce(cluster, run)).isInstanceOf(Enforced.class);
    }

    private @Nullable Void askUntilRefused(CountDownLatch start, Queue<Permit> granted) throws InterruptedException {
        start.await();
        try {
            while (true) {
                granted.add(permits.grant(name, MINUTE, "drop staging tables", JOB));
            }
        } catch (Refusal refusal) {
            isLocked(refusal);
            return null;
        } catch (RuntimeException e) {
            // On a busy machine, a thread can wait too long for one of the pool's connections.
            assertThat(e).rootCause().hasMessageContaining("acquisition timeout");
            return askUntilRefused(start, granted);
        }
    }
}

package io.convoy.program.scheduling.admission;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Reason;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.common.database.IdleMode;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.execution.triggers.AdmissionDue;
import io.convoy.program.rules.admission.AdmissionDecision;
import io.convoy.program.rules.admission.ClusterAdmission;
import io.convoy.program.rules.admission.FailureThresholds;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.scheduling.store.FailedStartCheckStore;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Starts the migration of every cluster that the scheduling rules (waves, limits, windows and holds) allow to start.
 * This happens once a second and whenever an {@link AdmissionDue} event fires.
 *
 * <p>Each candidate's plan is first compared with the live cluster, outside any transaction. The rules are then
 * evaluated again and the run is started in one transaction, which holds the lock on the stored schedule.
 *
 * <p>A cluster that the rules allow to start is admitted. The roster lists the scheduled clusters (members), and the
 * situation is a snapshot of their progress.
 */
@ApplicationScoped
class AdmissionCycle {

    private static final Logger LOG = Logger.getLogger(AdmissionCycle.class);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(15);

    private final Map<ClusterName, Instant> retryAt = new ConcurrentHashMap<>();
    private final ReentrantLock cycleLock = new ReentrantLock();
    private final RosterCache rosterCache;
    private final SituationReader situationReader;
    private final AdmissionActions admissionActions;
    private final ApprovedPlans plans;
    private final FailedStartCheckStore failedChecks;
    private final MigratedClusterStore inventory;
    private final Clock clock;

    AdmissionCycle(
            RosterCache rosterCache,
            SituationReader situationReader,
            AdmissionActions admissionActions,
            ApprovedPlans plans,
            FailedStartCheckStore failedChecks,
            MigratedClusterStore inventory,
            Clock clock) {
        this.inventory = inventory;
        this.rosterCache = rosterCache;
        this.situationReader = situationReader;
        this.admissionActions = admissionActions;
        this.plans = plans;
        this.failedChecks = failedChecks;
        this.clock = clock;
    }

    @Scheduled(
            every = "1s",
            identity = "admission",
            concurrentExecution = Scheduled.ConcurrentExecution.SKIP,
            skipExecutionIf = IdleMode.class)
    void runCycle() {
        cycleLock.lock();
        try {
            admitClusters();
        } finally {
            cycleLock.unlock();
        }
    }

    /** Checks immediately which clusters may start, because something that affects this decision has changed. */
    void onDue(@Observes AdmissionDue due) {
        runCycle();
    }

    private void admitClusters() {
        Instant now = clock.instant();
        QuarkusTransaction.requiringNew().call(this::listStartableClusters).stream()
                .filter(cluster -> !now.isBefore(retryAt.getOrDefault(cluster, Instant.MIN)))
                .forEach(this::tryToStart);
    }

    /** Starts one cluster. A failure is logged and does not prevent other clusters from starting. */
    private void tryToStart(ClusterName cluster) {
        try {
            if (checkPlanIsUsable(cluster)) {
                QuarkusTransaction.requiringNew().run(() -> startIfStillAdmitted(cluster));
            }
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            retryAt.put(cluster, clock.instant().plus(RETRY_DELAY));
            LOG.errorf(e, "%s could not be started; Convoy tries again. Other clusters are not affected", cluster);
        }
    }

    /** Pauses the waves with too many failures, and then returns the clusters that may start. */
    private List<ClusterName> listStartableClusters() {
        if (!admissionActions.isAnyWaveStarted()) {
            return List.of();
        }
        ProgramRoster roster = rosterCache.current();
        ProgramSituation situation = situationReader.readSituation(roster);
        List<FailureThresholds.Breach> breaches = FailureThresholds.findBreaches(roster, situation);
        if (!breaches.isEmpty()) {
            admissionActions.pauseWaves(breaches);
            situation = situationReader.readSituation(roster);
        }
        return admittedMembers(roster, situation).map(ProgramMember::cluster).toList();
    }

    private static Stream<ProgramMember> admittedMembers(ProgramRoster roster, ProgramSituation situation) {
        return ClusterAdmission.decideAll(roster, situation).stream()
                .filter(AdmissionDecision.Start.class::isInstance)
                .map(AdmissionDecision::member);
    }

    private void startIfStillAdmitted(ClusterName cluster) {
        admissionActions.lockForAdmission(cluster);
        // An import in progress has seen no run, and could still change the approved target. The next cycle tries
        // again.
        if (!inventory.tryToLockInventory()) {
            return;
        }
        ProgramRoster roster = rosterCache.current();
        admittedMembers(roster, situationReader.readSituation(roster))
                .filter(member -> member.cluster().equals(cluster))
                .findFirst()
                // The target may have been edited while the plan was compared with the live cluster.
                .filter(member -> plans.isTargetApproved(cluster))
                .ifPresent(admissionActions::startRun);
    }

    /**
     * Returns whether the cluster's plan can be started. The plan must be up to date, and each step that needs an
     * answer must have an operator who is permitted to give it. Otherwise the reason is stored and logged, and the cluster is not
     * checked again until the retry delay has passed.
     */
    private boolean checkPlanIsUsable(ClusterName cluster) {
        Optional<String> objection = plans.findStaleness(cluster)
                .or(() -> plans.findMissingOperators(cluster).map(Reason::toString));
        if (objection.isEmpty()) {
            retryAt.remove(cluster);
            failedChecks.remove(cluster);
            return true;
        }
        retryAt.put(cluster, clock.instant().plus(RETRY_DELAY));
        plans.findApproval(cluster)
                .ifPresent(approval -> failedChecks.save(cluster, approval.digest(), objection.get()));
        LOG.warnf("%s is not started: %s", cluster, objection.get());
        return false;
    }
}

package io.convoy.migration.execution.runner;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.migration.execution.guard.Checks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Interruption;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RetryPolicy;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.StartPermission;
import io.convoy.migration.execution.run.UpcomingStep;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.migration.plan.model.ChangePlan;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Bundles the collaborators that a run's state changes need: the rules on whether a step may start, the retry policy,
 * the reporting of unplanned cluster changes, the success listeners and the audit log.
 */
@Singleton
public class RunPolicies {

    private final Instance<StartPermission> permissions;
    private final Instance<SuccessListener> successListeners;
    private final Checks checks;
    private final AdmissionLocks admissionLocks;
    private final AuditLog audit;
    private final ExecutionSettings settings;
    private final DriftStore driftStore;

    RunPolicies(
            Instance<StartPermission> permissions,
            Instance<SuccessListener> successListeners,
            Checks checks,
            AdmissionLocks admissionLocks,
            AuditLog audit,
            ExecutionSettings settings,
            DriftStore driftStore) {
        this.permissions = permissions;
        this.successListeners = successListeners;
        this.checks = checks;
        this.admissionLocks = admissionLocks;
        this.audit = audit;
        this.settings = settings;
        this.driftStore = driftStore;
    }

    /**
     * Lists why the step may not proceed now, with holds and windows first.
     * The rules are read under a lock that lasts until the caller's transaction ends.
     */
    List<Interruption> listInterruptions(Run run, UpcomingStep upcomingStep, Instant now) {
        admissionLocks.lockRulesForRead();
        return permissions.stream()
                .flatMap(permission -> permission.findInterruption(run, upcomingStep, now).stream())
                .sorted(Comparator.comparing(Interruption::cause))
                .toList();
    }

    /**
     * Returns the 90th-percentile duration of a step with the given expected duration. The scheduling rules use it to
     * decide whether an uninterruptible step can finish before its maintenance window closes.
     */
    Duration estimateP90(Duration expected) {
        return permissions.stream()
                .map(permission -> permission.estimateP90(expected))
                .max(Comparator.naturalOrder())
                .orElse(expected);
    }

    Optional<Long> findWindowThrottle(Run run, Instant now) {
        return permissions.stream()
                .flatMap(permission -> permission.findWindowThrottle(run, now).stream())
                .findFirst();
    }

    /** Returns whether the run is at a client gate that depends on proofs. */
    boolean isAtGateWithProofs(Position position) {
        return !checks.list(ClientGateProof.class, position).isEmpty();
    }

    void announceSuccess(Run run, ChangePlan plan) {
        successListeners.forEach(listener -> listener.onSuccess(run, plan));
    }

    RetryPolicy retryPolicy() {
        return settings.retryPolicy();
    }

    /**
     * Writes unplanned changes to the cluster to the audit log and marks them as reported, so that each is reported
     * only once.
     */
    void reportDrift(Run run, List<Difference> differences) {
        driftStore.markReported(run.id(), differences);
        recordAudit(Actor.CONVOY, "cluster.changed", run, Map.of("differences", describeAll(differences)));
    }

    /**
     * Accepts all unplanned changes to the cluster that were reported so far, so that they do not stop the run again.
     * It is called when an operator continues the run.
     */
    void acceptReportedDrift(Run run, Actor actor) {
        driftStore
                .findDriftState(run.id())
                .filter(driftState -> !driftState.reported().isEmpty())
                .ifPresent(driftState -> {
                    driftStore.saveAcceptedDrift(run.id(), driftState.acceptedAndReported());
                    recordAudit(
                            actor,
                            "cluster.change-accepted",
                            run,
                            Map.of("differences", describeAll(driftState.reported())));
                });
    }

    private static List<String> describeAll(List<Difference> differences) {
        return differences.stream().map(Difference::toString).toList();
    }

    void recordAudit(Actor actor, String action, Run run, String reason) {
        recordAudit(actor, action, run, Map.of("reason", reason));
    }

    void recordAudit(Actor actor, String action, Run run, Map<String, ?> details) {
        Map<String, Object> allDetails = new java.util.TreeMap<>(details);
        allDetails.put("run", run.id().toString());
        audit.record(actor, action, run.cluster().value(), allDetails);
    }
}

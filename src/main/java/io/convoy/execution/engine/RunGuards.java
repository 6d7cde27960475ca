package io.convoy.execution.engine;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.RetryPolicy;
import io.convoy.execution.run.Run;
import io.convoy.execution.run.StartPermission;
import io.convoy.execution.run.UpcomingStep;
import io.convoy.execution.store.WatchStore;
import io.convoy.plan.model.ChangePlan;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Bundles the collaborators that a run's state changes need: start permissions, the retry policy, drift reporting,
 * success listeners and the audit log.
 */
@Singleton
public class RunGuards {

    private final Instance<StartPermission> permissions;
    private final Instance<SuccessListener> successListeners;
    private final HoldFence fence;
    private final AuditLog audit;
    private final ExecutionSettings settings;
    private final WatchStore watch;

    RunGuards(
            Instance<StartPermission> permissions,
            Instance<SuccessListener> successListeners,
            HoldFence fence,
            AuditLog audit,
            ExecutionSettings settings,
            WatchStore watch) {
        this.permissions = permissions;
        this.successListeners = successListeners;
        this.fence = fence;
        this.audit = audit;
        this.settings = settings;
        this.watch = watch;
    }

    Optional<String> withheld(Run run, UpcomingStep ahead, Instant now) {
        fence.beforeBeginning();
        return permissions.stream()
                .flatMap(permission -> permission.withheld(run, ahead, now).stream())
                .findFirst();
    }

    /**
     * Returns the duration that the start permissions assume for an uninterruptible step with the given expected
     * duration.
     */
    Duration longest(Duration expected) {
        return permissions.stream()
                .map(permission -> permission.longest(expected))
                .max(Comparator.naturalOrder())
                .orElse(expected);
    }

    void announceSuccess(Run run, ChangePlan plan) {
        successListeners.forEach(listener -> listener.onSuccess(run, plan));
    }

    RetryPolicy retryPolicy() {
        return settings.retryPolicy();
    }

    /** Marks drift as reported and writes it to the audit log, so that it is reported only once. */
    void tell(Run run, List<Difference> differences) {
        watch.told(run.id(), differences);
        audit(Actor.CONVOY, "cluster.changed", run, Map.of("differences", named(differences)));
    }

    /**
     * Accepts all drift reported so far. An operator who continues a run thereby accepts the cluster's reported state.
     */
    void accept(Run run, Actor by) {
        watch.known(run.id()).filter(known -> !known.told().isEmpty()).ifPresent(known -> {
            watch.accepted(run.id(), known.afterwards());
            audit(by, "cluster.change-accepted", run, Map.of("differences", named(known.told())));
        });
    }

    private static List<String> named(List<Difference> differences) {
        return differences.stream().map(Difference::toString).toList();
    }

    void audit(Actor by, String act, Run run, String reason) {
        audit(by, act, run, Map.of("reason", reason));
    }

    void audit(Actor by, String act, Run run, Map<String, ?> details) {
        Map<String, Object> all = new java.util.TreeMap<>(details);
        all.put("run", run.id().toString());
        audit.record(by, act, run.cluster().value(), all);
    }
}

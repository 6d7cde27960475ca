package io.convoy.web.api.runs;

import io.convoy.audit.log.AuditEntrySummary;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.DurationText;
import io.convoy.identity.roles.Permission;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.condition.Concern;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.Effect;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.program.people.ClusterContacts;
import io.convoy.program.scheduling.triage.RunCondition;
import io.convoy.program.scheduling.triage.RunSignalsReader;
import io.convoy.program.scheduling.triage.Triage;
import io.convoy.reporting.notification.outbox.OnCallService;
import io.convoy.web.api.http.CallerPermissions;
import io.convoy.web.api.identity.GateAnswerers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assembles a run's {@link Triage} for the caller. */
@ApplicationScoped
@Transactional
public class TriageLoader {

    static final String ACKNOWLEDGED = "wait.acknowledged";
    private static final Duration ACKNOWLEDGEMENT_LIFETIME = Duration.ofHours(12);

    private final RunSignalsReader signals;
    private final InventoryStore inventory;
    private final ClusterContacts people;
    private final OnCallService onCall;
    private final GateAnswerers answerers;
    private final CallerPermissions permissions;
    private final AuditLog audit;

    TriageLoader(
            RunSignalsReader signals,
            InventoryStore inventory,
            ClusterContacts people,
            OnCallService onCall,
            GateAnswerers answerers,
            CallerPermissions permissions,
            AuditLog audit) {
        this.signals = signals;
        this.inventory = inventory;
        this.people = people;
        this.onCall = onCall;
        this.answerers = answerers;
        this.permissions = permissions;
        this.audit = audit;
    }

    public Optional<Triage> load(Run run) {
        Optional<String> whoMayRetry = Optional.of(chooseRetryPermission(run))
                .filter(needed -> run.state() instanceof RunState.NeedsAttention
                        && !permissions.hasPermission(needed, run.cluster()))
                .map(needed -> answerers.describeHolders(run, needed, "retry", List.of()));
        return signals.read(run, permissions.toAudience()).flatMap(found -> inventory
                .find(run.cluster())
                .map(cluster -> new Triage(
                        found.assessClients(),
                        found.assessData(),
                        found.assessWaiting(),
                        listContacts(cluster, found.now()),
                        Optional.ofNullable(cluster.labels().get("runbook"))
                                .filter(url -> url.matches("https?://\\S+")),
                        whoMayRetry,
                        findAcknowledgement(run, found.now()),
                        found.conditions().stream()
                                .filter(condition ->
                                        condition.concern() != Concern.SCHEDULE || condition.effect() == Effect.WARN)
                                .map(condition -> whoMayRetry.isPresent() ? referRetry(condition) : condition)
                                .map(RunCondition::of)
                                .toList())));
    }

    private static Condition referRetry(Condition condition) {
        return Stream.of(RunCode.STEP_FAILED, RunCode.POLL_FAILED, RunCode.STEP_OVERDUE)
                        .anyMatch(condition::hasCode)
                ? condition.withRemedy("Correct the cause, then ask for a retry, which your role does not allow.")
                : condition;
    }

    /** A retry that also accepts a changed cluster or a restored database is an operator's decision. */
    Permission chooseRetryPermission(Run run) {
        return run.state() instanceof RunState.NeedsAttention
                        && (signals.awaitsComparison(run) || signals.hasDrift(run))
                ? Permission.MOVE_START
                : Permission.MOVE_RETRY;
    }

    private List<String> listContacts(Cluster cluster, Instant now) {
        List<String> contacts = new ArrayList<>(people.list(cluster));
        if (permissions.canSeeAllClusters()) {
            onCall.loadRota().findOnCall(now).ifPresent(address -> contacts.add(address + " (on call)"));
        }
        return contacts;
    }

    /** An acknowledgement from before the run stopped concerns an earlier problem. */
    private Optional<String> findAcknowledgement(Run run, Instant now) {
        Instant since = run.state().isDriven() ? run.createdAt() : run.changedAt();
        return audit.listSummaries(run.cluster().value(), ACKNOWLEDGED).stream()
                .max(Comparator.comparingLong(AuditEntrySummary::sequence))
                .filter(entry ->
                        !entry.at().isBefore(since) && now.isBefore(entry.at().plus(ACKNOWLEDGEMENT_LIFETIME)))
                .map(entry ->
                        "Acknowledged by " + entry.actor().person() + " at " + DurationText.formatInstant(entry.at())
                                + (entry.comment().isEmpty() ? "" : ": " + entry.comment()));
    }
}

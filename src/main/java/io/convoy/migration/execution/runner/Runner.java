package io.convoy.migration.execution.runner;

import io.convoy.common.base.RunId;
import io.convoy.common.database.DatabaseFailure;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.guard.CheckRow;
import io.convoy.migration.execution.guard.Checks;
import io.convoy.migration.execution.guard.ClientGates;
import io.convoy.migration.execution.guard.DeletionGuards;
import io.convoy.migration.execution.guard.HandlerDecorator;
import io.convoy.migration.execution.guard.OutcomeReviewer;
import io.convoy.migration.execution.guard.RestoredRunCheck;
import io.convoy.migration.execution.guard.RunWatchers;
import io.convoy.migration.execution.guard.StepPrelude;
import io.convoy.migration.execution.guard.StepPreparation;
import io.convoy.migration.execution.guard.StreamSupervisor;
import io.convoy.migration.execution.guard.WatcherFindings;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.notes.StepOverride;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RequiresOperatorAction;
import io.convoy.migration.execution.run.StaleEpochException;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.RunLogLine;
import io.convoy.migration.execution.triggers.FiredTrigger;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jboss.logging.MDC;

/**
 * Executes one poll of a run.
 *
 * <ol>
 * <li>One transaction applies any pending operator request or hold, finds the current step and stores the attempt. It
 * increments the run's epoch, an optimistic-locking version.
 * <li>Outside any transaction, the step's {@link Checks} and its handler are called.
 * <li>A second transaction stores the outcome, the run's new state, the audit entry and the time of the next poll.
 * </ol>
 *
 * <p>A crash between 1 and 3 leaves an unfinished attempt. The next poll calls the handler again, which reads from the
 * cluster what had been started. If another worker has taken over meanwhile, the epoch has changed and the second
 * transaction fails.
 */
@ApplicationScoped
public class Runner {

    private static final Logger LOG = Logger.getLogger(Runner.class);

    /** The poll interval of a step whose handler threw an exception that only an operator can resolve. */
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(15);

    private final RunLedger ledger;
    private final StepHandlerRegistry handlers;
    private final Checks checks;
    private final RestoredRunCheck restoredRuns;
    private final ClientGates gates;
    private final DeletionGuards guards;
    private final StreamSupervisor streams;
    private final InventoryStore inventory;
    private final StepLog stepLog = new StepLog();
    private final Clock clock;

    /** Without findings, the watchers were not called, and their earlier warnings stay. */
    private record PollResult(Outcome outcome, Optional<WatcherFindings> findings) {}

    public Runner(
            RunLedger ledger,
            StepHandlerRegistry handlers,
            Checks checks,
            StreamSupervisor streams,
            InventoryStore inventory,
            RestoredRunCheck restoredRuns,
            Clock clock) {
        this.ledger = ledger;
        this.handlers = handlers;
        this.checks = checks;
        this.restoredRuns = restoredRuns;
        this.gates = new ClientGates(checks);
        this.guards = new DeletionGuards(checks);
        this.streams = streams;
        this.inventory = inventory;
        this.clock = clock;
    }

    public void poll(FiredTrigger trigger) {
        try {
            Optional<ClaimedStep> claimed = ledger.claim(trigger, clock.instant());
            claimed.ifPresent(this::pollStep);
        } catch (StaleEpochException e) {
            LOG.infof("%s", e.getMessage());
        }
    }

    /** Calls the watchers of a run that rests, so that its warnings stay current. It does nothing if a recent poll has called them. */
    public void observe(RunId id) {
        ledger.findDueObservation(id, clock.instant()).ifPresent(observation -> inventory
                .find(observation.run().cluster())
                .flatMap(cluster -> observe(observation, observation.toContext(cluster, clock.instant())))
                .ifPresent(
                        findings -> ledger.settleObservation(observation, findings.listConditions(), clock.instant())));
    }

    private Optional<WatcherFindings> observe(Observation observation, StepContext context) {
        Position position = observation.position();
        // A restored run's cluster gets no permits until it is compared. That only reads, so a hold must not delay it.
        if (observation.run().state().isDriven() && RestoredRecord.awaitsComparison(context.notes())) {
            Optional<Outcome> doubt = restoredRuns.check(position, context);
            if (doubt.isPresent()) {
                return Optional.of(new WatcherFindings(List.of(doubt.get())));
            }
        }
        streams.observe(position, context);
        return RestoredRecord.awaitsComparison(context.notes())
                ? Optional.of(restoredRuns.listSettingsToReset(position, context))
                : RunWatchers.observe(checks, position, context);
    }

    /** Calls the handler and settles its outcome. Everything that is logged meanwhile carries the ids in JSON logs. */
    private void pollStep(ClaimedStep claimedStep) {
        Map<String, String> ids = Map.of(
                "cluster", claimedStep.run().cluster().value(),
                "run", claimedStep.run().id().toString(),
                "step", claimedStep.plannedStep().id().value());
        ids.forEach(MDC::put);
        try {
            Optional<DowntimeCancellation> cancellation = DowntimeCancellation.of(claimedStep);
            PollResult polled = callHandler(claimedStep, cancellation);
            PollResult result = cancellation
                    .filter(found -> found.isPossibleAfter(polled.outcome())
                            && !ledger.isConfirmed(claimedStep.run().id(), found.start()))
                    .flatMap(found -> found.cancelIfDue(gates, () -> createContext(claimedStep), polled.outcome()))
                    .map(outcome -> new PollResult(outcome, polled.findings()))
                    .orElse(polled);
            result.findings()
                    .ifPresentOrElse(
                            findings -> settle(
                                    claimedStep.withConditions(
                                            RunConditions.Source.WATCHERS, findings.listConditions(), clock.instant()),
                                    findings.addTo(result.outcome())),
                            () -> settle(claimedStep, result.outcome()));
        } finally {
            ids.keySet().forEach(MDC::remove);
        }
    }

    private void settle(ClaimedStep claimedStep, Outcome outcome) {
        Instant now = clock.instant();
        Optional<RunLogLine> line = stepLog.describeOutcome(claimedStep, outcome, now);
        ledger.settleAndLog(claimedStep, outcome, line, now);
        line.ifPresent(StepLog::writeToServerLog);
    }

    /**
     * Calls the handler and turns any exception into an outcome, so that it fails the poll and not the run. Only
     * failures of Convoy's own database are rethrown: they do not count against the step, and the poll is repeated.
     */
    private PollResult callHandler(ClaimedStep claimedStep, Optional<DowntimeCancellation> cancellation) {
        try {
            StepContext context = createContext(claimedStep);
            Position position = Position.of(claimedStep.run(), claimedStep.plan());
            Outcome outcome = position.findCurrentStep().isEmpty()
                    ? restoredRuns
                            .check(position, context)
                            .orElseGet(() -> Outcome.done("The step has nothing to undo"))
                    : streams.supervise(position, context, gatedContext -> cancellation
                            .filter(DowntimeCancellation::isReturning)
                            .map(found -> returnClients(found, gatedContext))
                            .orElseGet(() -> checkAndAdvance(claimedStep, position, gatedContext)));
            Optional<WatcherFindings> findings = RunWatchers.watch(checks, position, context);
            for (OutcomeReviewer reviewer : checks.list(OutcomeReviewer.class, position)) {
                outcome = reviewer.review(outcome, findings, position, context);
            }
            return new PollResult(outcome, findings);
        } catch (RuntimeException e) {
            if (DatabaseFailure.findIn(e).isPresent()) {
                throw e;
            }
            LOG.debugf(
                    e,
                    "Step %s of run %s threw",
                    claimedStep.plannedStep().id(),
                    claimedStep.run().id());
            return new PollResult(toOutcome(e), Optional.empty());
        }
    }

    private static Outcome toOutcome(RuntimeException e) {
        if (e instanceof RequiresOperatorAction) {
            return new Outcome.Blocked(RunCode.ACCESS_REFUSED, String.valueOf(e.getMessage()), BLOCKED_POLL_INTERVAL);
        }
        return new Outcome.PollFailed(describeException(e));
    }

    private Outcome returnClients(DowntimeCancellation cancellation, StepContext context) {
        ClaimedStep claimedStep = cancellation.claimedStep();
        if (RestoredRecord.existsIn(context.notes()) || ledger.isConfirmed(context.run(), cancellation.start())) {
            return DowntimeCancellation.NOT_RETURNED;
        }
        return cancellation.returnClients(undo -> claimedStep
                .override()
                .map(override -> applyOverride(override, claimedStep))
                .orElseGet(decorate(
                        undo,
                        context,
                        () -> handlers.advance(undo.findCurrentStep().orElseThrow(), context, claimedStep.memory()))));
    }

    private Outcome checkAndAdvance(ClaimedStep claimedStep, Position position, StepContext context) {
        return checks.listEntries(StepPrelude.class, position).stream()
                .filter(entry -> claimedStep.override().isEmpty() || entry.has(CheckRow.Option.DESPITE_OVERRIDE))
                .map(Checks.Entry::check)
                .filter(prelude -> !(prelude instanceof StepPreparation
                        && context.windDown().isOnlyWatching()))
                .flatMap(prelude -> prelude.check(position, context).stream())
                .findFirst()
                .map(outcome -> ClientGates.closeUnchecked(outcome, position, context, claimedStep.attempt()))
                .orElseGet(() -> guards.runIfSafe(
                        claimedStep.step(),
                        position,
                        context,
                        provenContext -> advanceStep(claimedStep, position, provenContext)));
    }

    private Outcome advanceStep(ClaimedStep claimedStep, Position position, StepContext context) {
        checks.list(OutcomeReviewer.class, position).forEach(reviewer -> reviewer.observe(position, context));
        return claimedStep
                .override()
                .map(override -> applyOverride(override, claimedStep))
                .or(() -> gates.check(position, context, claimedStep.attempt()))
                .orElseGet(decorate(
                        position, context, () -> handlers.advance(claimedStep.step(), context, claimedStep.memory())));
    }

    private Supplier<Outcome> decorate(Position position, StepContext context, Supplier<Outcome> handler) {
        Supplier<Outcome> call = handler;
        List<HandlerDecorator> decorators = checks.list(HandlerDecorator.class, position);
        for (int index = decorators.size() - 1; index >= 0; index--) {
            HandlerDecorator decorator = decorators.get(index);
            Supplier<Outcome> inner = call;
            call = () -> decorator.advance(position, context, inner);
        }
        return call;
    }

    /**
     * Completes a step that an operator has marked as done by hand, without calling its handler, and stores the
     * override as applied.
     */
    private static Outcome applyOverride(StepOverride override, ClaimedStep claimedStep) {
        new StepOverride(override.reason(), override.by(), true)
                .save(
                        claimedStep.notes(),
                        claimedStep.plannedStep().id(),
                        claimedStep.direction().name());
        return Outcome.done(
                "Marked as done by hand by " + override.by() + ", and not checked by Convoy: " + override.reason());
    }

    private static String describeException(RuntimeException e) {
        String message = String.valueOf(e.getMessage());
        return e.getCause() == null
                        || message.contains(String.valueOf(e.getCause().getMessage()))
                ? e.getClass().getSimpleName() + ": " + message
                : message + " (" + e.getCause() + ")";
    }

    private StepContext createContext(ClaimedStep claimedStep) {
        Cluster cluster = inventory
                .find(claimedStep.run().cluster())
                .orElseThrow(() -> new IllegalStateException(
                        "Cluster " + claimedStep.run().cluster() + " is no longer in the inventory; import it again"));
        return new StepContext(
                        claimedStep.run().id(),
                        claimedStep.plannedStep().id(),
                        claimedStep.direction(),
                        cluster,
                        claimedStep.attempt().number(),
                        clock.instant(),
                        claimedStep.attempt().startedAt(),
                        claimedStep.confirmation(),
                        claimedStep.notes())
                .withWindDown(claimedStep.windDown())
                .withNewCache();
    }
}

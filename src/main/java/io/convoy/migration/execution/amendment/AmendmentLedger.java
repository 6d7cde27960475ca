package io.convoy.migration.execution.amendment;

import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.execution.replan.AmendmentDraft;
import io.convoy.migration.execution.replan.EntryEditor;
import io.convoy.migration.execution.replan.Proposal;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.runner.RunAmender;
import io.convoy.migration.execution.store.Amendment;
import io.convoy.migration.execution.store.Amendment.State;
import io.convoy.migration.execution.store.AmendmentStore;
import io.convoy.migration.execution.store.AmendmentStore.EntryRequest;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.migration.plan.model.ClientGate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs the transactions of amendments. Each write locks the run first, and includes its audit entry. */
@ApplicationScoped
@Transactional
class AmendmentLedger {

    private final RunStore runs;
    private final RunPlanSource plans;
    private final AmendmentStore store;
    private final InventoryStore inventory;
    private final MigratedClusterStore entries;
    private final RunAmender amender;
    private final AuditLog audit;
    private final Clock clock;

    /** What is stored about a run at the moment before its cluster is read. */
    record Inputs(
            Run run, Position position, Cluster entry, Optional<EntryRequest> request, Optional<Amendment> pending) {}

    AmendmentLedger(
            RunStore runs,
            RunPlanSource plans,
            AmendmentStore store,
            InventoryStore inventory,
            MigratedClusterStore entries,
            RunAmender amender,
            AuditLog audit,
            Clock clock) {
        this.runs = runs;
        this.plans = plans;
        this.store = store;
        this.inventory = inventory;
        this.entries = entries;
        this.amender = amender;
        this.audit = audit;
        this.clock = clock;
    }

    Inputs readInputs(RunId id) {
        Run run = requireActive(runs.findRun(id).orElseThrow(() -> Refusal.notFound("There is no run " + id)));
        return new Inputs(run, readPosition(run), readEntry(run), store.findRequest(id), store.findPending(id));
    }

    Amendment requireAmendment(RunId run, int number) {
        return store.listAmendments(run).stream()
                .filter(amendment -> amendment.number() == number)
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("Run " + run + " has no amendment " + number));
    }

    /** Makes the draft the pending amendment, unless that says the same. Returns empty if the draft is empty or outdated. */
    Optional<Amendment> saveDraft(Inputs inputs, AmendmentDraft draft, Actor actor) {
        Run run = requireActive(amender.lock(inputs.run().id()));
        Position position = readPosition(run);
        if (!run.planDigest().equals(inputs.run().planDigest())
                || !position.isSameAs(inputs.position())
                || !store.findRequest(run.id()).equals(inputs.request())) {
            return Optional.empty();
        }
        Optional<Amendment> pending = store.findPending(run.id());
        if (pending.filter(old -> old.proposal().changes().equals(draft.changes())
                        && old.authors().containsAll(listImporters(inputs)))
                .flatMap(old -> findContinuation(old, position))
                .filter(next -> !isBehindStopGate(next, draft))
                .isPresent()) {
            return pending;
        }
        if (!pending.equals(inputs.pending())) {
            // Another caller has proposed or decided meanwhile, perhaps from a later read of the cluster.
            return Optional.empty();
        }
        pending.ifPresent(old -> supersede(run, old));
        if (draft.changes().isEmpty()) {
            inputs.request().ifPresent(request -> store.deleteRequest(run.id(), request));
            return Optional.empty();
        }
        Amendment amendment = insert(inputs, draft, actor);
        recordAudit(
                run,
                amendment,
                amendment.authors().get(0),
                Map.of("authors", amendment.authors().stream().map(Actor::name).toList()));
        return Optional.of(amendment);
    }

    /** Discards an imported entry, and keeps the reason as a refused amendment that changes nothing. */
    void refuseRequest(Inputs inputs, String reason) {
        Run run = amender.lock(inputs.run().id());
        if (!store.findRequest(run.id()).equals(inputs.request())) {
            return;
        }
        store.deleteRequest(run.id(), inputs.request().orElseThrow());
        // A job that keeps importing an outdated file must not replace the amendment that is under review.
        if (store.listAmendments(run.id()).stream()
                .noneMatch(old -> old.state() == State.REFUSED
                        && old.proposal().refusals().contains(reason))) {
            store.findPending(run.id()).ifPresent(old -> supersede(run, old));
            AmendmentDraft draft = new AmendmentDraft(
                    inputs.position(),
                    inputs.position(),
                    inputs.entry(),
                    List.of(),
                    List.of(reason),
                    List.of(),
                    Map.of());
            decide(run, insert(inputs, draft, Actor.CONVOY), State.REFUSED, reason, Actor.CONVOY, Map.of());
        }
    }

    Amendment approve(Inputs inputs, int number, String comment, Actor actor) {
        Run run = requireActive(amender.lock(inputs.run().id()));
        Amendment amendment = requirePending(run, number);
        Position position = readPosition(run);
        Position next = findContinuation(amendment, position)
                .orElseThrow(() -> Refusal.conflict("The run has passed a step that amendment " + number
                        + " changes. Review it again: convoy amend " + run.cluster()));
        Cluster entry = new ClusterDocument(amendment.proposal().entry()).toCluster();
        entries.amendEntry(run.cluster(), current -> EntryEditor.merge(current, entry), actor);
        inputs.request().ifPresent(request -> store.deleteRequest(run.id(), request));
        Optional<StepId> interrupted = amender.switchPlan(run, position, next, amendment, actor);
        return decide(
                run,
                amendment,
                State.APPROVED,
                comment,
                actor,
                Map.of("interrupted", interrupted.map(StepId::value).orElse("")));
    }

    Amendment decline(RunId id, int number, String comment, Actor actor) {
        Run run = requireActive(amender.lock(id));
        Amendment amendment = requirePending(run, number);
        store.findRequest(id).ifPresent(request -> store.deleteRequest(id, request));
        return decide(run, amendment, State.DECLINED, comment, actor, Map.of());
    }

    private Amendment insert(Inputs inputs, AmendmentDraft draft, Actor actor) {
        List<Actor> people = Stream.concat(listImporters(inputs).stream(), Stream.of(actor))
                .filter(author -> !author.equals(Actor.CONVOY))
                .distinct()
                .toList();
        Run run = inputs.run();
        Amendment amendment = Amendment.propose(
                run.id(),
                store.listAmendments(run.id()).size() + 1,
                Proposal.of(run.planDigest(), draft),
                people.isEmpty() ? List.of(Actor.CONVOY) : people,
                clock.instant());
        store.insert(amendment, draft.amended().plan());
        return amendment;
    }

    private static List<Actor> listImporters(Inputs inputs) {
        return inputs.request().stream()
                .flatMap(request -> request.authors().stream())
                .filter(author -> !author.equals(Actor.CONVOY))
                .toList();
    }

    private void supersede(Run run, Amendment amendment) {
        decide(
                run,
                amendment,
                State.SUPERSEDED,
                "The cluster, its inventory entry or the run has changed",
                Actor.CONVOY,
                Map.of());
    }

    private Amendment decide(
            Run run, Amendment amendment, State state, String comment, Actor actor, Map<String, ?> extra) {
        Amendment decided = amendment.decide(state, new Amendment.Decision(actor, clock.instant(), comment));
        store.saveDecision(decided);
        recordAudit(run, decided, actor, extra);
        return decided;
    }

    private void recordAudit(Run run, Amendment amendment, Actor actor, Map<String, ?> extra) {
        Proposal proposal = amendment.proposal();
        Map<String, Object> details = new TreeMap<>(extra);
        details.putAll(Map.of(
                "run",
                run.id().toString(),
                "number",
                amendment.number(),
                "digest",
                amendment.digest().value(),
                "basePlan",
                proposal.basePlan().value(),
                "plan",
                proposal.plan().value(),
                "changes",
                proposal.changes()));
        amendment.decision().ifPresent(decision -> details.put("comment", decision.comment()));
        audit.record(
                actor,
                "amendment." + amendment.state().name().toLowerCase(Locale.ROOT),
                run.cluster().value(),
                details);
    }

    private Amendment requirePending(Run run, int number) {
        Amendment amendment = requireAmendment(run.id(), number);
        if (!amendment.isPending()) {
            throw Refusal.conflict("Amendment " + number + " is " + amendment.state()
                    + ". To see what the run needs now: convoy amend " + run.cluster());
        }
        return amendment;
    }

    /** Work that was proposed during a downtime belongs before the stop once that downtime has been cancelled. */
    private static boolean isBehindStopGate(Position continuation, AmendmentDraft draft) {
        return isAtStopGate(continuation) && !isAtStopGate(draft.amended());
    }

    private static boolean isAtStopGate(Position position) {
        return position.findClientGate()
                .filter(gate -> gate.action() == ClientGate.Action.STOP)
                .isPresent();
    }

    private Optional<Position> findContinuation(Amendment amendment, Position position) {
        return amendment
                .proposal()
                .findContinuation(
                        position,
                        store.requirePlan(amendment.run(), amendment.proposal().plan()));
    }

    private Position readPosition(Run run) {
        return Position.of(run, plans.requirePlan(run));
    }

    private Cluster readEntry(Run run) {
        return inventory
                .find(run.cluster())
                .orElseThrow(() -> InventoryStore.clusterNotFound(run.cluster().value()));
    }

    private static Run requireActive(Run run) {
        if (run.state().isFinal()) {
            throw Refusal.conflict(
                    "Run " + run.id() + " has ended (" + run.state().word() + ") and cannot be amended");
        }
        return run;
    }
}

package io.convoy.program.aftercare;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.program.people.People;
import io.convoy.program.people.PeopleService;
import io.convoy.program.people.ProgramRole;
import io.convoy.program.rules.selection.ClusterTraits;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the aftercare of moved clusters, and carries out operators' decisions about its items. */
@ApplicationScoped
@Transactional
public class AftercareService {

    private static final int MAX_TEXT_LENGTH = 2000;

    private final AftercareStore store;
    private final AftercareLedger ledger;
    private final MovedClusters movedClusters;
    private final InventoryStore inventory;
    private final PeopleService people;
    private final Clock clock;

    AftercareService(
            AftercareStore store,
            AftercareLedger ledger,
            MovedClusters movedClusters,
            InventoryStore inventory,
            PeopleService people,
            Clock clock) {
        this.people = people;
        this.store = store;
        this.ledger = ledger;
        this.movedClusters = movedClusters;
        this.inventory = inventory;
        this.clock = clock;
    }

    /** Lists the moved clusters that are still in the inventory, sorted by name. It does not check permissions. */
    public List<ClusterAftercare> listClusters() {
        Map<ClusterName, List<StoredItem>> items =
                store.listItems().stream().collect(Collectors.groupingBy(StoredItem::cluster));
        if (items.isEmpty()) {
            return List.of();
        }
        People everyone = people.load();
        return inventory.listClusters().stream()
                .filter(cluster -> items.containsKey(cluster.name()))
                .map(cluster -> describe(cluster, items.getOrDefault(cluster.name(), List.of()), everyone))
                .toList();
    }

    /** Returns the cluster's aftercare, or empty if it has none, or none yet. */
    public Optional<ClusterAftercare> find(ClusterName name) {
        List<StoredItem> items = store.listItems(name);
        return items.isEmpty()
                ? Optional.empty()
                : inventory.find(name).map(cluster -> describe(cluster, items, people.load()));
    }

    /** Returns the cluster's aftercare, or throws a {@code Refusal} if the cluster has not moved. */
    public ClusterAftercare get(ClusterName name) {
        return describe(inventory.get(name).cluster(), requireItems(name), people.load());
    }

    /**
     * Returns a hash of all items' states and percentages. The console uses it to detect progress, which writes no
     * audit entry.
     */
    public long hashProgress() {
        return store.hashProgress();
    }

    /** Starts, resumes or repeats the item's check. Starting a running item changes nothing. */
    public ClusterAftercare start(ClusterName cluster, String id, Actor actor) {
        StoredItem item = lockUnsettledItem(cluster, id);
        if (item.manual()) {
            throw Refusal.conflict("Convoy cannot check " + describe(item) + ": confirm it with evidence, or waive it");
        }
        if (!item.state().isInProgress()) {
            store.saveState(item.key(), AftercareState.RUNNING, "Started by " + actor, true);
            ledger.audit(actor, item.state() == AftercareState.PAUSED ? "resumed" : "started", item, Map.of());
        }
        return get(cluster);
    }

    public ClusterAftercare pause(ClusterName cluster, String id, Actor actor) {
        StoredItem item = lockUnsettledItem(cluster, id);
        if (item.state() == AftercareState.OPEN) {
            throw Refusal.conflict("Convoy is not working on " + describe(item) + ", so there is nothing to pause");
        }
        if (item.state() != AftercareState.PAUSED) {
            store.saveState(item.key(), AftercareState.PAUSED, "Paused by " + actor, true);
            ledger.audit(actor, "paused", item, Map.of());
        }
        return get(cluster);
    }

    /** Records that the item was done or verified outside Convoy. */
    public ClusterAftercare confirm(ClusterName cluster, String id, @Nullable String evidence, Actor actor) {
        String text = requireEvidence(evidence);
        // A script must not fail because Convoy has seen the result first.
        if (lockItem(cluster, id).decidedBy().equals(Optional.of(Actor.CONVOY.name()))) {
            return get(cluster);
        }
        return settle(lockUnsettledItem(cluster, id), AftercareState.DONE, "evidence", text, actor);
    }

    public ClusterAftercare waive(ClusterName cluster, String id, @Nullable String reason, Actor actor) {
        String text = requireText("reason", reason, "Give the reason why the item is not needed");
        return settle(lockUnsettledItem(cluster, id), AftercareState.WAIVED, "reason", text, actor);
    }

    private ClusterAftercare settle(StoredItem item, AftercareState state, String field, String text, Actor actor) {
        store.saveState(item.key(), state, text, !item.manual());
        store.saveDecision(item.key(), actor, clock.instant());
        ledger.audit(
                actor,
                state.word(),
                item,
                Map.of(field, text, "previousState", item.state().word()));
        ledger.auditIfClosed(item, actor);
        return get(item.cluster());
    }

    /**
     * Takes back a confirmation or waiver, or discards a check's result, so that the item starts from the beginning.
     */
    public ClusterAftercare reopen(ClusterName cluster, String id, Actor actor) {
        StoredItem item = lockItem(cluster, id);
        if (!item.state().isSettled()) {
            throw Refusal.conflict("Only an item that is done or waived can be reopened, and " + describe(item) + " is "
                    + item.state().word());
        }
        if (store.isAwaitingStop(item.key())) {
            throw Refusal.conflict("Convoy is still stopping the work on " + describe(item) + ": try again later");
        }
        store.clearResults(item.key());
        store.saveState(item.key(), AftercareState.OPEN, "Reopened by " + actor, false);
        ledger.audit(actor, "reopened", item, Map.of());
        return get(cluster);
    }

    /**
     * Changes the owner or the due date. A null value keeps the current one, and an empty owner restores the default.
     */
    public ClusterAftercare assign(
            ClusterName cluster, String id, @Nullable String owner, @Nullable String due, Actor actor) {
        StoredItem item = lockItem(cluster, id);
        Optional<String> newOwner = owner == null
                ? item.owner()
                : Optional.of(owner).filter(name -> !name.isBlank()).map(name -> requireText("owner", name, ""));
        LocalDate newDue = due == null ? item.due() : parseDue(due);
        if (!newOwner.equals(item.owner()) || !newDue.equals(item.due())) {
            store.saveAssignment(item.key(), newOwner, newDue);
            ledger.audit(
                    actor,
                    "assigned",
                    item,
                    Map.of(
                            "owner",
                            newOwner.orElse(""),
                            "due",
                            newDue.toString(),
                            "previousDue",
                            item.due().toString()));
        }
        return get(cluster);
    }

    private static LocalDate parseDue(String text) {
        try {
            LocalDate due = LocalDate.parse(text.strip());
            if (due.getYear() >= 2000 && due.getYear() <= 9999) {
                return due;
            }
        } catch (DateTimeParseException e) {
            // The refusal below explains the format.
        }
        throw Refusal.invalidAt("/due", Quoted.of(text) + " is not a due date: write one such as 2027-03-31");
    }

    public static String requireEvidence(@Nullable String evidence) {
        return requireText("evidence", evidence, "Give the evidence that the item is done, such as a ticket");
    }

    private static String requireText(String field, @Nullable String text, String advice) {
        if (text == null || text.isBlank()) {
            throw Refusal.invalidAt("/" + field, advice);
        }
        if (text.length() > MAX_TEXT_LENGTH || text.indexOf(0) >= 0) {
            throw Refusal.invalidAt(
                    "/" + field, "The " + field + " may have at most " + MAX_TEXT_LENGTH + " characters, and no NUL");
        }
        return text.strip();
    }

    /**
     * Returns the cluster's items, and creates them first if {@link AftercareMonitor} has not yet done so for a run
     * that has just ended.
     */
    private List<StoredItem> requireItems(ClusterName cluster) {
        inventory.get(cluster);
        RunId run = store.findLatestMove(cluster)
                .orElseThrow(() ->
                        Refusal.notFound(cluster + " has not moved, so it has no aftercare yet. A rehearsal has none"));
        if (store.listUnopenedRuns().contains(run)) {
            ledger.openItems(run, clock.instant());
        }
        List<StoredItem> items = store.listItems(cluster);
        if (items.isEmpty()) {
            throw Refusal.notFound("The last run of " + cluster + " moved no data, so the cluster needs no aftercare");
        }
        return items;
    }

    private StoredItem lockItem(ClusterName cluster, String id) {
        requireItems(cluster);
        store.lockCluster(cluster);
        List<StoredItem> items = store.listItems(cluster);
        return items.stream()
                .filter(item -> item.key().id().equals(id))
                .findFirst()
                .orElseThrow(
                        () -> Refusal.notFound(cluster + " has no aftercare item " + Quoted.of(id) + ". Its items are "
                                + items.stream().map(item -> item.key().id()).collect(Collectors.joining(", "))));
    }

    private StoredItem lockUnsettledItem(ClusterName cluster, String id) {
        StoredItem item = lockItem(cluster, id);
        if (item.state().isSettled()) {
            throw Refusal.conflict("The item " + item.key().id() + " of " + cluster + " is already "
                    + item.state().word() + ": reopen it first");
        }
        return item;
    }

    private static String describe(StoredItem item) {
        return "the item " + item.key().id() + " of " + item.cluster();
    }

    private ClusterAftercare describe(Cluster cluster, List<StoredItem> items, People everyone) {
        Optional<String> defaultOwner = Optional.of(People.joinNames(
                        everyone.findResponsible(ProgramRole.TECHNICAL_LEAD, ClusterTraits.of(cluster))))
                .filter(names -> !names.isEmpty())
                .or(cluster.owner()::team);
        return new ClusterAftercare(
                cluster.name(),
                items.get(0).key().run(),
                items.get(0).movedAt(),
                items.stream().allMatch(item -> item.state().isSettled()),
                items.stream().map(item -> toItem(item, defaultOwner)).toList());
    }

    private AftercareItem toItem(StoredItem item, Optional<String> defaultOwner) {
        Instant now = clock.instant();
        return new AftercareItem(
                item.key().id(),
                item.check(),
                item.title(),
                item.instructions(),
                item.manual(),
                item.owner().or(() -> defaultOwner),
                item.due(),
                !item.state().isSettled()
                        && LocalDate.ofInstant(now, ZoneOffset.UTC).isAfter(item.due()),
                item.state(),
                item.detail(),
                item.evidence(),
                item.fraction().map(fraction -> (int) (fraction * 100)),
                item.fraction()
                        .filter(fraction -> item.state().isInProgress())
                        .flatMap(fraction -> ExpectedEnd.estimate(
                                fraction, item.worked(), movedClusters.readOpenTimes(item.cluster()), now)),
                item.checkedAt(),
                item.decidedBy(),
                item.decidedAt());
    }
}

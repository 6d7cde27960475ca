package io.convoy.migration.execution.drift;

import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.migration.execution.amendment.AmendmentService;
import io.convoy.migration.execution.drift.DriftLedger.WatchedRun;
import io.convoy.migration.execution.notes.RestoredRecord;
import io.convoy.migration.execution.replan.AmendmentDraft;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.DriftChecker;
import io.convoy.migration.execution.run.DriftProbe;
import io.convoy.migration.execution.store.NoteStore;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/** Checks a run's cluster for drift, that is, for changes made outside the run. */
@ApplicationScoped
class DriftDetector implements DriftChecker {

    private static final Logger LOG = Logger.getLogger(DriftDetector.class);

    private final List<DriftProbe> probes;
    private final DriftLedger ledger;
    private final InventoryStore inventory;
    private final NoteStore notes;
    private final DriftCheckSettings settings;
    private final Clock clock;
    private final AmendmentService amendments;

    DriftDetector(
            @All List<DriftProbe> probes,
            DriftLedger ledger,
            InventoryStore inventory,
            NoteStore notes,
            DriftCheckSettings settings,
            Clock clock,
            AmendmentService amendments) {
        this.notes = notes;
        this.probes = probes;
        this.ledger = ledger;
        this.inventory = inventory;
        this.settings = settings;
        this.clock = clock;
        this.amendments = amendments;
    }

    void checkRun(RunId run) {
        if (RestoredRecord.awaitsComparison(notes.open(run))) {
            // The run's own later steps would be taken for outside changes, and be offered for acceptance.
            return;
        }
        Optional<WatchedRun> watched = ledger.findWatchedRun(run);
        watched.ifPresentOrElse(this::checkAndRecord, () -> {
            // The change may have made a step fail before a check found it.
            if (ledger.findPlanOfFailedRun(run).filter(amendments::canAmend).isPresent()) {
                proposeAmendment(run);
            }
        });
    }

    /**
     * Reads the cluster once and returns the outside changes that no operator has accepted. Unlike the periodic check,
     * it does not wait for a second read to confirm them: a false alarm only delays the calling step until its next
     * poll.
     */
    @Override
    public List<Difference> findUnacceptedDrift(RunId run) {
        return ledger.findWatchedRun(run)
                .map(watchedRun -> ledger.filterUnaccepted(run, findDrift(watchedRun)))
                .orElse(List.of());
    }

    private List<Difference> findDrift(WatchedRun watchedRun) {
        return inventory
                .find(watchedRun.run().cluster())
                .map(cluster -> findDrift(probesFor(watchedRun), cluster, watchedRun))
                .orElse(List.of());
    }

    private List<Difference> findDrift(List<DriftProbe> probes, Cluster cluster, WatchedRun watchedRun) {
        return probes.stream()
                .flatMap(probe -> probe.findDrift(cluster, watchedRun.position()).stream()
                        .filter(difference -> !probe.isExplained(
                                difference, notes.open(watchedRun.run().id()))))
                .toList();
    }

    private List<DriftProbe> probesFor(WatchedRun watchedRun) {
        return probes.stream()
                .filter(probe -> probe.supportsPlan(watchedRun.position().plan()))
                .toList();
    }

    /**
     * Checks a run's cluster for changes made outside the run, and stores the result. Nothing is stored if the check
     * failed, or if it took longer than {@code settings.longest()}, which makes the result stale. If no probe supports
     * the run's plan, further checks of the run are disabled.
     */
    private void checkAndRecord(WatchedRun watchedRun) {
        RunId run = watchedRun.run().id();
        boolean canAmend = amendments.canAmend(watchedRun.position().plan());
        if (probesFor(watchedRun).isEmpty() && !canAmend) {
            ledger.disableChecks(run);
            return;
        }
        Optional<AmendmentDraft> draft =
                canAmend ? review(run, found -> ledger.wasObserved(run, toSighting(found))) : Optional.empty();
        Instant startedAt = clock.instant();
        List<Difference> drift;
        try {

            // What an amendment covers does not stop the run, so the cluster is compared with the amended plan.
            drift = findDrift(draft.map(found -> new WatchedRun(watchedRun.run(), found.amended()))
                    .orElse(watchedRun));
        } catch (RuntimeException e) {
            LOG.debugf(
                    e,
                    "Convoy cannot check cluster %s for changes made outside Convoy",
                    watchedRun.run().cluster());
            return;
        }
        Instant now = clock.instant();
        if (Duration.between(startedAt, now).compareTo(settings.longest()) <= 0) {
            ledger.recordResult(watchedRun, drift, draft.map(DriftDetector::toSighting), now);
        }
    }

    /** Proposes an amendment without waiting for a second check. If that fails, a later check does it. */
    void proposeAmendment(RunId run) {
        review(run, found -> true);
    }

    /** A failure to plan again must not hide the drift itself. */
    private Optional<AmendmentDraft> review(RunId run, Predicate<AmendmentDraft> isConfirmed) {
        try {
            return amendments.review(run, isConfirmed);
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy cannot plan the rest of run %s again", run);
            return Optional.empty();
        }
    }

    private static Difference toSighting(AmendmentDraft draft) {
        return new Difference("amendment", Digest.of(draft.changes().toString()).brief(), "none");
    }
}

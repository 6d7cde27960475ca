package io.convoy.execution.watch;

import io.convoy.base.RunId;
import io.convoy.execution.run.ChangeProbe;
import io.convoy.execution.run.Difference;
import io.convoy.execution.run.ForeignChanges;
import io.convoy.execution.watch.ChangeLedger.Watched;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** Checks a run's cluster for drift, that is, for changes made outside the run. */
@ApplicationScoped
class ChangeLook implements ForeignChanges {

    private static final Logger LOG = Logger.getLogger(ChangeLook.class);

    private final List<ChangeProbe> probes;
    private final ChangeLedger ledger;
    private final InventoryStore inventory;
    private final WatchSettings settings;
    private final Clock clock;

    ChangeLook(
            @All List<ChangeProbe> probes,
            ChangeLedger ledger,
            InventoryStore inventory,
            WatchSettings settings,
            Clock clock) {
        this.probes = probes;
        this.ledger = ledger;
        this.inventory = inventory;
        this.settings = settings;
        this.clock = clock;
    }

    void take(RunId run) {
        ledger.watched(run).ifPresent(this::look);
    }

    /**
     * Checks the cluster once, without a confirming second check. A false positive disappears in the next poll and
     * costs only a few seconds.
     */
    @Override
    public List<Difference> unaccepted(RunId run) {
        return ledger.watched(run)
                .map(watched -> ledger.unaccepted(run, differences(watched)))
                .orElse(List.of());
    }

    private List<Difference> differences(Watched watched) {
        return inventory
                .find(watched.run().cluster())
                .map(cluster -> differences(watching(watched), cluster, watched))
                .orElse(List.of());
    }

    private static List<Difference> differences(List<ChangeProbe> probes, Cluster cluster, Watched watched) {
        return probes.stream()
                .flatMap(probe -> probe.differences(cluster, watched.at()).stream())
                .toList();
    }

    private List<ChangeProbe> watching(Watched watched) {
        return probes.stream()
                .filter(probe -> probe.watches(watched.at().plan()))
                .toList();
    }

    private void look(Watched watched) {
        List<ChangeProbe> watching = watching(watched);
        if (watching.isEmpty()) {
            ledger.never(watched.run().id());
            return;
        }
        Instant began = clock.instant();
        Optional<List<Difference>> found = inventory
                .find(watched.run().cluster())
                .map(cluster -> seen(watching, cluster, watched))
                .orElse(Optional.of(List.of()));
        Instant now = clock.instant();
        if (found.isPresent() && Duration.between(began, now).compareTo(settings.longest()) <= 0) {
            ledger.settle(watched, found.get(), now);
        }
    }

    /** Returns the drift, or empty if the cluster cannot be read. A failed check is treated as not having happened. */
    private static Optional<List<Difference>> seen(List<ChangeProbe> probes, Cluster cluster, Watched watched) {
        try {
            return Optional.of(differences(probes, cluster, watched));
        } catch (RuntimeException e) {
            LOG.debugf(e, "Convoy cannot check cluster %s for changes made outside Convoy", cluster.name());
            return Optional.empty();
        }
    }
}

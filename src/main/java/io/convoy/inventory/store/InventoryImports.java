package io.convoy.inventory.store;

import io.convoy.audit.AuditLog;
import io.convoy.base.Actor;
import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.base.Digest;
import io.convoy.base.Refusal;
import io.convoy.inventory.binding.InventoryReader;
import io.convoy.inventory.binding.InventoryReader.Reading;
import io.convoy.inventory.binding.Origin;
import io.convoy.inventory.binding.Sources;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.SourceReport;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.FleetUpdate.Draft;
import io.convoy.inventory.store.InventoryImport.ChangedCluster;
import io.convoy.inventory.store.MovedClusters.Reconciled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.transaction.Transactional;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Imports files into the stored inventory, atomically in one transaction.
 *
 * <p>Clusters that the files do not name are kept, unless their removal is requested. Stored values that the files'
 * format cannot express are kept too. An import that changes nothing writes nothing, not even an audit entry.
 */
@ApplicationScoped
public class InventoryImports {

    private final InventoryReader reader;
    private final FleetStore rows;
    private final ClusterHistory history;
    private final MovedClusters moved;
    private final AuditLog audit;
    private final Instance<ClusterUse> uses;

    InventoryImports(
            InventoryConfig config,
            FleetStore rows,
            ClusterHistory history,
            MovedClusters moved,
            AuditLog audit,
            @Any Instance<ClusterUse> uses) {
        this.reader = new InventoryReader(new ByteSize(config.maxFileSize().asLongValue()));
        this.rows = rows;
        this.history = history;
        this.moved = moved;
        this.audit = audit;
        this.uses = uses;
    }

    /**
     * Returns what an import would do, without storing anything. Unlike a real import, it needs no confirmation for a
     * large removal.
     *
     * @param fleetName the fleet's name for formats that cannot specify one, which is all but the native format;
     *     {@value Fleet#DEFAULT_NAME} if empty
     */
    @Transactional
    public InventoryImport preview(Sources sources, Optional<String> fleet, Removal removal) {
        return result(reading(sources, fleet), removal, true);
    }

    /** Parses the files into a fleet, without merging it with the stored inventory. */
    public Fleet read(Sources sources, Optional<String> fleet) {
        return reading(sources, fleet).fleet();
    }

    /**
     * Imports the files.
     *
     * @throws io.convoy.base.Refusal if the files have problems, if a cluster under migration would be removed or get
     *     different nodes, or if a large removal was not confirmed; nothing is stored in these cases
     */
    @Transactional
    public InventoryImport run(Actor actor, Sources sources, Optional<String> fleet, Removal removal) {
        // Parse before taking the lock, because a large file takes a long time.
        Reading reading = reading(sources, fleet);
        rows.lock();
        Reconciled reconciled = reconcile(reading);
        FleetUpdate update = FleetUpdate.between(rows.stored(), reconciled.fleet());
        InventoryImport result = result(update, report(reading, reconciled), removal, false);
        removal.check(result.removed().size(), update.before());
        if (!result.changesNothing()) {
            rows.remove(result.removed());
            rows.write(update);
            moved.forgetMovesOfRetargeted(update);
            result.changed().forEach(changed -> history.note(changed, actor));
            audit.record(actor, "inventory.imported", "fleet:" + result.fleet(), details(result, sources));
        }
        return result;
    }

    /** Imports one file of a known format, without removing any cluster. */
    @Transactional
    public InventoryImport run(Actor actor, ImportFormat format, byte[] file, Optional<String> fleet) {
        return run(actor, Sources.of(file, format), fleet, Removal.NONE);
    }

    private Reading reading(Sources sources, Optional<String> fleet) {
        return reader.reading(sources, fleet.orElse(Fleet.DEFAULT_NAME));
    }

    private InventoryImport result(Reading reading, Removal removal, boolean dryRun) {
        Reconciled reconciled = reconcile(reading);
        return result(
                FleetUpdate.between(rows.stored(), reconciled.fleet()), report(reading, reconciled), removal, dryRun);
    }

    private Reconciled reconcile(Reading reading) {
        return moved.reconcile(reading.origin() == Origin.INVENTORY ? reading.fleet() : kept(reading));
    }

    private static SourceReport report(Reading reading, Reconciled reconciled) {
        SourceReport read = reading.report();
        Stream<String> stale = reconciled.restated().stream()
                .map(name -> "the old datacenters of cluster '" + name
                        + "': it has moved, and the stored inventory describes its new" + " side. GET /api/v1/clusters/"
                        + name + " returns that entry");
        return new SourceReport(
                read.recognisedAs(),
                read.understood(),
                read.guessed(),
                Stream.concat(read.left().stream(), stale).toList(),
                read.questions());
    }

    private Fleet kept(Reading reading) {
        Map<ClusterName, Cluster> known = rows.known(reading.fleet());
        return new Fleet(
                reading.fleet().name(),
                reading.fleet().clusters().stream()
                        .map(found -> kept(found, known.getOrDefault(found.name(), found), reading))
                        .toList());
    }

    private static Cluster kept(Cluster found, Cluster stored, Reading reading) {
        try {
            boolean saysEnvironment = reading.saysEnvironment(found.name());
            return KeptFacts.complete(found, stored, reading.origin(), reading.said(), saysEnvironment);
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid(
                    "The stored target of cluster '" + found.name() + "' does not fit what was read: " + e.getMessage()
                            + ". Write what was read to an inventory file (--write FILE), correct the target there, and import that",
                    List.of());
        }
    }

    private InventoryImport result(FleetUpdate update, SourceReport report, Removal removal, boolean dryRun) {
        Map<ClusterName, String> facts = rows.sketches(update.gone());
        update.added().forEach(draft -> facts.put(draft.name(), ClusterSketch.of(draft.cluster())));
        InventoryImport result = new InventoryImport(
                update.fleet(),
                update.added().stream().map(Draft::name).toList(),
                rows.changes(update),
                removal.wished() ? update.gone() : List.of(),
                removal.wished() ? List.of() : update.gone(),
                update.unchanged(),
                facts,
                report,
                dryRun);
        ImportVeto.check(result, this::use);
        return result;
    }

    private Optional<String> use(ClusterName cluster) {
        return uses.stream().flatMap(use -> use.of(cluster).stream()).findFirst();
    }

    private static Map<String, Object> details(InventoryImport result, Sources sources) {
        Map<String, Object> details = new LinkedHashMap<>();
        List<String> files = sources.files().stream()
                .map(file -> Digest.of(file.content()).value())
                .toList();
        details.put("file", files.size() == 1 ? files.get(0) : String.join(" ", files));
        details.put("added", texts(result.added()));
        details.put(
                "changed",
                texts(result.changed().stream().map(ChangedCluster::name).toList()));
        details.put("removed", texts(result.removed()));
        details.put("unchanged", result.unchanged());
        return details;
    }

    private static List<String> texts(List<ClusterName> names) {
        return names.stream().map(ClusterName::value).toList();
    }
}

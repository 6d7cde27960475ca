package io.convoy.inventory.store;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Refusal;
import io.convoy.common.database.SandboxMode;
import io.convoy.inventory.document.AnnotatedInventory;
import io.convoy.inventory.document.ClusterTrees;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.document.TargetEdits;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.binding.InventoryReader.ReadResult;
import io.convoy.inventory.importer.binding.SourceKind;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.importer.syntax.TableColumn;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.SharedEnsembles;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.model.UndiscoveredFact;
import io.convoy.inventory.store.FleetResolution.ResolvedFleet;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Imports files into the stored inventory, atomically in one transaction.
 *
 * <p>Clusters that the files do not name are kept, unless their removal is requested. Stored values that the files'
 * format cannot express are kept too. An import that changes nothing writes nothing, not even an audit entry.
 */
@ApplicationScoped
public class InventoryImporter {

    private final InventoryReader reader;
    private final InventoryStore inventory;
    private final FleetStore fleetStore;
    private final MigratedClusterStore migratedClusters;
    private final FleetResolution resolution;
    private final ClusterResolver.Source rules;
    private final InventoryWriter writer;
    private final InventoryEditor editor;
    private final SandboxMode sandbox;
    private final WaveCheck waveCheck;

    InventoryImporter(
            InventoryConfig config,
            InventoryStore inventory,
            FleetStore fleetStore,
            MigratedClusterStore migratedClusters,
            FleetResolution resolution,
            ClusterResolver.Source rules,
            InventoryWriter writer,
            InventoryEditor editor,
            SandboxMode sandbox,
            WaveCheck waveCheck) {
        this.reader = new InventoryReader(new ByteSize(config.maxFileSize().asLongValue()));
        this.inventory = inventory;
        this.fleetStore = fleetStore;
        this.migratedClusters = migratedClusters;
        this.resolution = resolution;
        this.rules = rules;
        this.writer = writer;
        this.editor = editor;
        this.sandbox = sandbox;
        this.waveCheck = waveCheck;
    }

    /**
     * Returns what an import would do, without storing anything. Unlike a real import, it does not require the caller
     * to confirm the removal of many clusters.
     *
     * @param fleetName the fleet's name, used unless the file is in Convoy's own format, which contains the name;
     *     {@value Fleet#DEFAULT_NAME} if empty
     */
    @Transactional
    public ImportResult previewImport(ImportSources sources, Optional<String> fleetName, RemovalPolicy removal) {
        return importFleet(sources, fleetName, removal, WriteRequest.unchecked(Actor.CONVOY, true));
    }

    /** Returns the columns of those files that are tables, such as CSV files, even if the files cannot be imported. */
    public List<TableColumn> listTableColumns(ImportSources sources) {
        return reader.listTableColumns(sources);
    }

    /**
     * Parses the files into a fleet of the clusters that have not been migrated yet. They are completed with the stored
     * values that the files cannot express.
     */
    @Transactional
    public Fleet readUnmigratedClusters(ImportSources sources, Optional<String> fleetName) {
        ReadResult read = readSources(sources, fleetName);
        Fleet fleet = completeWithStored(read, resolution.findStored(read.fleet()));
        Set<ClusterName> migrated = migratedClusters.listMigratedNames();
        return new Fleet(
                fleet.name(),
                fleet.clusters().stream()
                        .filter(cluster -> !migrated.contains(cluster.name()))
                        .toList());
    }

    /** Returns the entries that an import of the files would store, without those of clusters that have moved and stay where they are. */
    @Transactional
    public Fleet readResolvedFleet(ImportSources sources, Optional<String> fleetName) {
        Fleet fleet = resolve(readSources(sources, fleetName)).fleet().toEffectiveFleet();
        Set<ClusterName> migrated = migratedClusters.listMigratedNames();
        return new Fleet(
                fleet.name(),
                fleet.clusters().stream()
                        .filter(cluster -> cluster.target().isPresent() || !migrated.contains(cluster.name()))
                        .toList());
    }

    /** Converts the files to an inventory file whose comments say what was guessed or left out. Stores nothing. */
    public AnnotatedInventory convert(ImportSources sources, Optional<String> fleetName) {
        ReadResult read = readSources(sources, fleetName);
        SourceReport report = read.report();
        return new AnnotatedInventory(
                SourceReport.listCaveats(report.guessed(), report.ignored()), InventoryExport.toYaml(read.fleet()));
    }

    /**
     * Imports the files.
     *
     * @throws io.convoy.common.base.Refusal if the files have problems, if a cluster under migration would be removed or get
     *     different nodes, or if a large removal was not confirmed; nothing is stored in these cases
     */
    @Transactional
    public ImportResult importFleet(
            Actor actor, ImportSources sources, Optional<String> fleetName, RemovalPolicy removal) {
        return importFleet(sources, fleetName, removal, WriteRequest.unchecked(actor, false));
    }

    /** Imports the files, or previews their import, under the request's conditions. */
    @Transactional
    public ImportResult importFleet(
            ImportSources sources, Optional<String> fleetName, RemovalPolicy removal, WriteRequest request) {
        ReadResult readResult = readSources(sources, fleetName);
        if (removal.requested() && readResult.hasSkippedClusters()) {
            throw Refusal.invalid(
                    "The table has incomplete rows, whose clusters would be removed; nothing was stored. Import it without prune (--prune), which lists them",
                    List.of());
        }
        PendingImport pending = editor.resolveThenLock(request, () -> resolve(readResult));
        String digests = sources.files().stream()
                .map(file -> Digest.of(file.content()).value())
                .collect(Collectors.joining(" "));
        return writer.write(pending.fleet(), pending.rules(), pending.report(), removal, digests, request);
    }

    private record PendingImport(ResolvedFleet fleet, List<RuleSource> rules, SourceReport report) {}

    private PendingImport resolve(ReadResult read) {
        ClusterResolver resolver = rules.loadResolver();
        Map<ClusterName, ResolvedCluster> stored = resolution.findStored(read.fleet());
        ResolvedFleet resolved = resolution.resolve(completeWithStored(read, stored), stored, resolver);
        return new PendingImport(resolved, resolver.sources(), buildReport(read, resolved, stored));
    }

    /** Completes the {@link TenantHistory} with the clusters that an earlier release has imported. */
    @Transactional
    public void recordMissingTenants() {
        fleetStore.lockTable();
        writer.recordMissingTenants();
    }

    /** Imports one file of a known format, without removing any cluster. */
    @Transactional
    public ImportResult importFleet(Actor actor, ImportFormat format, byte[] file, Optional<String> fleetName) {
        return importFleet(actor, ImportSources.of(file, format), fleetName, RemovalPolicy.NONE);
    }

    /** Changes one stored cluster and returns it. The changed values become the cluster's own; rules keep supplying the others. */
    public Cluster updateCluster(Actor actor, ClusterName name, UnaryOperator<Cluster> change) {
        return editor.editCluster(
                        name,
                        stored -> ClusterTrees.applyDifferences(
                                stored.effective(), change.apply(stored.effective()), stored.own()),
                        WriteRequest.unchecked(actor, false))
                .effective();
    }

    /**
     * Parses the files. On a sandbox server, every cluster is converted to a simulated one, so that the sandbox never
     * stores the node addresses or access settings of a real cluster.
     */
    private ReadResult readSources(ImportSources sources, Optional<String> fleetName) {
        ReadResult read = reader.readWithReport(sources, fleetName.orElse(Fleet.DEFAULT_NAME));
        return sandbox.isEnabled()
                ? new ReadResult(
                        SimulatedClusters.simulate(read.fleet()),
                        read.origin(),
                        read.providedColumns(),
                        read.clustersWithEnvironment(),
                        read.hasSkippedClusters(),
                        read.report())
                : read;
    }

    private Fleet completeWithStored(ReadResult readResult, Map<ClusterName, ResolvedCluster> stored) {
        return readResult.origin() == SourceKind.INVENTORY ? readResult.fleet() : mergeWithStored(readResult, stored);
    }

    /**
     * Builds the import report. If the file still lists a cluster's datacenters from before its migration, the report
     * lists that cluster under ignored content.
     */
    private SourceReport buildReport(
            ReadResult readResult, ResolvedFleet resolved, Map<ClusterName, ResolvedCluster> stored) {
        SourceReport sourceReport = readResult.report();
        Stream<String> staleNotes = resolved.staleClusters().stream()
                .map(name -> "the old datacenters of cluster '" + name
                        + "': it has moved, and the stored inventory describes its new" + " side. GET /api/v1/clusters/"
                        + name + " returns that entry");
        List<Cluster> clusters =
                resolved.clusters().stream().map(ResolvedCluster::effective).toList();
        List<String> understood = new ArrayList<>(sourceReport.understood());
        List<String> questions = new ArrayList<>(sourceReport.questions());
        TargetLabelChanges labels = new TargetLabelChanges(resolved.clusters(), stored, readResult.origin());
        if (readResult.origin() == SourceKind.TABLE) {
            understood.addAll(DecidingValues.describe(clusters));
            understood.addAll(labels.listEffects());
        } else {
            // Outside a table's columns, such a label may be older than its meaning.
            questions.addAll(labels.listEffects());
        }
        questions.addAll(labels.listConflicts());
        questions.addAll(ResolvedCluster.summarizeNotes(resolved.clusters()));
        questions.addAll(waveCheck.listQuestions(clusters));
        questions.addAll(DecidingValues.listNearDuplicates(
                clusters,
                inventory.listClusters().stream()
                        .filter(cluster -> !stored.containsKey(cluster.name()))
                        .toList()));
        return new SourceReport(
                sourceReport.recognisedAs(),
                understood,
                sourceReport.guessed(),
                Stream.concat(sourceReport.ignored().stream(), staleNotes).toList(),
                questions);
    }

    private Fleet mergeWithStored(ReadResult readResult, Map<ClusterName, ResolvedCluster> stored) {
        Set<ClusterName> moved = migratedClusters.listMigratedNames();
        List<Cluster> merged = readResult.fleet().clusters().stream()
                .map(imported -> {
                    Cluster own = stored.getOrDefault(imported.name(), ResolvedCluster.withoutRules(imported))
                            .own();
                    if (moved.contains(own.name()) && UndiscoveredFact.NODES.isOpenIn(imported)) {
                        // Without nodes, the row cannot show whether it describes the old side or the new one.
                        return own;
                    }
                    return mergeWithStored(
                            imported, moved.contains(own.name()) ? keepNamesakes(own, imported) : own, readResult);
                })
                .toList();
        SharedEnsembles ensembles =
                new SharedEnsembles(Stream.concat(inventory.listClusters().stream(), merged.stream()));
        return new Fleet(
                readResult.fleet().name(),
                readResult.origin() == SourceKind.TABLE
                        ? merged.stream().map(ensembles::addNeighbours).toList()
                        : merged);
    }

    /** Keeps an old table's datacenter from being taken for its successor in the same region. */
    private static Cluster keepNamesakes(Cluster moved, Cluster imported) {
        return moved.withSections(
                moved.profile(),
                imported.datacenters().stream()
                        .map(datacenter ->
                                moved.findDatacenter(datacenter.name()).orElse(datacenter))
                        .toList(),
                moved.target());
    }

    private static Cluster mergeWithStored(Cluster imported, Cluster stored, ReadResult readResult) {
        try {
            boolean hasExplicitEnvironment = readResult.hasExplicitEnvironment(imported.name());
            return TargetEdits.applyChangedLabels(
                    stored,
                    StoredValueMerger.merge(
                            imported,
                            stored,
                            readResult.origin(),
                            readResult.providedColumns(),
                            hasExplicitEnvironment));
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid(
                    "The stored target of cluster '" + imported.name() + "' does not fit what was read: "
                            + e.getMessage()
                            + ". Write what was read to an inventory file (--write FILE), correct the target there, and import that",
                    List.of());
        }
    }
}

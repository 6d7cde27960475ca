package io.convoy.cli.sandbox;

import static io.convoy.cli.server.SandboxProcess.printProgress;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Plurals;
import io.convoy.common.database.SimulatedClock;
import io.convoy.inventory.document.InventoryExport;
import io.convoy.inventory.importer.binding.ImportSources;
import io.convoy.inventory.importer.binding.SourceFile;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.RemovalPolicy;
import io.convoy.migration.plan.review.PlanCommentService;
import io.convoy.migration.plan.review.PlanRevision;
import io.convoy.migration.plan.review.PlanService;
import io.convoy.migration.plan.review.SandboxPlans;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.scheduling.admission.WaveReports;
import io.convoy.program.scheduling.admission.WaveService;
import io.convoy.program.scheduling.service.ProgramChange;
import io.convoy.program.scheduling.service.ProgramService;
import io.convoy.program.simulation.forecast.ProgramProposer;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Singleton;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills an empty sandbox with a fleet, its plans and a migration program that has been running for some weeks. */
@Singleton
class SandboxSeeder {

    private static final Actor MANAGER = new Actor("simulated-manager");
    private static final Actor REVIEWER = new Actor("simulated-reviewer");
    private static final int PLANS_PER_BLOCKER = 10;

    private final SimulatedClock clock;
    private final InventoryImporter importer;
    private final InventoryStore inventory;
    private final ProgramService programs;
    private final PlanService plans;
    private final PlanCommentService comments;
    private final WaveService waves;
    private final WaveReports reports;
    private final HistoryWriter historyWriter;
    private final SandboxCommitments commitments;
    private final AftercareHistoryWriter aftercareWriter;
    private final SampleProgramOffice office;
    private final SandboxPlans sandboxPlans;

    SandboxSeeder(
            SimulatedClock clock,
            InventoryImporter importer,
            InventoryStore inventory,
            ProgramService programs,
            PlanService plans,
            PlanCommentService comments,
            WaveService waves,
            WaveReports reports,
            HistoryWriter historyWriter,
            SandboxCommitments commitments,
            AftercareHistoryWriter aftercareWriter,
            SampleProgramOffice office,
            SandboxPlans sandboxPlans) {
        this.sandboxPlans = sandboxPlans;
        this.aftercareWriter = aftercareWriter;
        this.office = office;
        this.commitments = commitments;
        this.clock = clock;
        this.importer = importer;
        this.inventory = inventory;
        this.programs = programs;
        this.plans = plans;
        this.comments = comments;
        this.waves = waves;
        this.reports = reports;
        this.historyWriter = historyWriter;
    }

    /**
     * Seeds the sandbox with a simulated history from {@code start} to {@code end}. The waves that have begun by
     * {@code end} are started and their plans approved. The plans of the other waves are left for the user to review.
     *
     * @param program the migration program, or empty to propose one
     */
    void seed(SourceFile inventoryFile, Optional<Program> program, Instant start, Instant end) {
        clock.stopAt(start.minus(Duration.ofDays(1)));
        printProgress("Importing the fleet");
        List<Cluster> clusters = importWithTargets(inventoryFile);
        Program chosen = program.orElseGet(() -> ProgramProposer.propose(clusters.stream()
                .map(cluster -> SchedulingSubject.of(cluster, DurationModel.DEFAULT))
                .toList()));
        programs.replaceProgram(new ProgramChange(chosen, Optional.empty(), true, "The sandbox's program"), MANAGER);
        printProgress("Planning " + Plurals.format(clusters.size(), "cluster"));
        Map<ClusterName, PlanRevision> revisions = clusters.parallelStream()
                .map(cluster -> plans.createPlan(cluster.name(), MANAGER).revision())
                .filter(revision -> !revision.plan().isBlocked())
                .collect(Collectors.toMap(PlanRevision::cluster, revision -> revision));

        printProgress("Approving and scheduling the first waves");
        ProgramRoster roster = QuarkusTransaction.requiringNew().call(reports::currentRoster);
        SandboxHistory history = SandboxHistory.simulate(
                roster,
                revisions.values().stream().collect(Collectors.toMap(PlanRevision::cluster, PlanRevision::plan)),
                start,
                end);
        Set<String> begunWaves = history.listBegunWaves();
        listPlans(roster, revisions, begunWaves::contains)
                .forEach(plan -> plans.approvePlan(
                        plan.cluster(), plan.revision(), plan.digest(), "Simulated review", REVIEWER));
        clock.stopAt(start);
        commitments.saveBaselineAndDeadline(MANAGER);
        chosen.waves().stream()
                .map(Wave::name)
                .filter(begunWaves::contains)
                .forEach(wave -> waves.startWave(wave, MANAGER));
        printProgress(
                "Simulating " + Plurals.format(Duration.between(start, end).toDays(), "day") + " of moves");
        historyWriter.write(history, revisions, end);
        printProgress("Adding the aftercare of the moved clusters");
        aftercareWriter.write(end);
        if (!clusters.isEmpty()
                && !chosen.waves().isEmpty()
                && inventory.get(clusters.get(0).name()).fleet().equals(SampleProgramOffice.SAMPLE_FLEET)) {
            office.seed(chosen, end, MANAGER);
            blockSome(listPlans(roster, revisions, wave -> !begunWaves.contains(wave))
                    .toList());
        }
        listPlans(roster, revisions, wave -> !begunWaves.contains(wave))
                .findFirst()
                .ifPresent(plan -> comments.addComment(
                        plan, Optional.empty(), "Has the owner agreed to the cutover date?", REVIEWER));
    }

    /**
     * Imports the inventory file. A cluster that has no migration target gets one with the same layout as its first
     * datacenter.
     */
    private List<Cluster> importWithTargets(SourceFile file) {
        ImportSources sources = new ImportSources(List.of(file), Optional.empty(), Optional.empty());
        String fleet = importer.importFleet(MANAGER, sources, Optional.empty(), RemovalPolicy.NONE)
                .fleet();
        List<Cluster> completed = inventory.listClusters().stream()
                .filter(cluster -> cluster.target().isEmpty())
                .map(SimulatedClusters::withLikeForLikeTarget)
                .toList();
        if (!completed.isEmpty()) {
            byte[] yaml = InventoryExport.toYaml(new Fleet(fleet, completed)).getBytes(StandardCharsets.UTF_8);
            importer.importFleet(MANAGER, ImportFormat.YAML, yaml, Optional.empty());
        }
        return inventory.listClusters();
    }

    private void blockSome(List<PlanRevision> unapproved) {
        for (int index = unapproved.size() - 1; index > 0; index -= PLANS_PER_BLOCKER) {
            ClusterName cluster = unapproved.get(index).cluster();
            sandboxPlans.injectFault(cluster);
            plans.createPlan(cluster, MANAGER);
        }
    }

    private static Stream<PlanRevision> listPlans(
            ProgramRoster roster, Map<ClusterName, PlanRevision> revisions, Predicate<String> waveFilter) {
        return roster.members().stream()
                .filter(member -> waveFilter.test(member.wave().name()))
                .flatMap(member -> Stream.ofNullable(revisions.get(member.cluster())));
    }
}

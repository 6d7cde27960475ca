package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.sharedcluster.KafkaFacts;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import java.util.ArrayList;
import java.util.List;

/**
 * Plans a migration in which the clients of a Kafka cluster switch to a new, separate cluster.
 *
 * <p>There are two such strategies. MirrorMaker copies the records to the new cluster; drain-out copies none, and
 * consumers read the old cluster to its end.
 */
record TwoClusterPlanner(
        PlanningSnapshotReader snapshotReader, String strategy, ApplicationCatalog catalog, PlanBuilder planBuilder)
        implements SnapshotPlanner {

    interface PlanBuilder {
        ChangePlan build(String fleet, TwoClusterMigration migration, List<Application> applications);
    }

    static TwoClusterPlanner forDrainOut(PlanningSnapshotReader snapshotReader, ApplicationCatalog catalog) {
        return new TwoClusterPlanner(snapshotReader, DrainOutPlanBuilder.STRATEGY, catalog, DrainOutPlanBuilder::build);
    }

    static TwoClusterPlanner forMirrorMaker(PlanningSnapshotReader snapshotReader, ApplicationCatalog catalog) {
        return new TwoClusterPlanner(
                snapshotReader, MirrorMakerPlanBuilder.STRATEGY, catalog, MirrorMakerPlanBuilder::build);
    }

    @Override
    public ChangePlan draftPlan(String fleet, KafkaPlanningSnapshot snapshot) {
        List<Application> applications = catalog.listFor(snapshot.cluster().name());
        TwoClusterMigration migration = snapshot.migration();
        return planBuilder
                .build(fleet, migration, applications)
                .withFacts(toFacts(applications))
                .withFindings(migration
                        .part()
                        .filter(part -> migration.sourceState().isPresent())
                        .map(part ->
                                new PartFindings(migration, part).observe(snapshotReader.connections(), applications))
                        .orElse(List.of()));
    }

    /**
     * Returns the values that the plan records about its cluster, which are compared later to detect an outdated plan.
     */
    @Override
    public List<Fact> extractFacts(KafkaPlanningSnapshot snapshot) {
        List<Fact> facts = new ArrayList<>(KafkaFacts.of(snapshot.migration()));
        facts.addAll(toFacts(catalog.listFor(snapshot.cluster().name())));
        return facts;
    }

    /** The steps depend only on whether there are applications, because the run reads their list itself. */
    private static List<Fact> toFacts(List<Application> applications) {
        return applications.isEmpty() ? List.of() : List.of(new Fact("cutover", "by application", Fact.Weight.BINDING));
    }
}

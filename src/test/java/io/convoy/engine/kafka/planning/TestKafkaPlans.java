package io.convoy.engine.kafka.planning;

import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.model.ZooKeeperServerState.ServerMode;
import io.convoy.engine.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.engine.kafka.sharedcluster.SharedClusterPlanBuilder;
import io.convoy.engine.kafka.sharedcluster.ZooKeeperPlanTest;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.engine.kafka.twoclusters.TwoClustersTest;
import io.convoy.engine.kafka.zookeeper.ZooKeeperMigration;
import io.convoy.inventory.applications.ApplicationCatalog;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.migration.plan.model.ChangePlan;
import java.time.Clock;
import java.util.List;

/** Plans any Kafka inventory entry as if Convoy had observed the healthy cluster of the sample plans. */
public final class TestKafkaPlans {

    private TestKafkaPlans() {}

    public static ChangePlan plan(Cluster cluster) {
        MigrationNodes nodes = MigrationNodes.of(cluster);
        TwoClusterMigration twoClusters =
                new TwoClusterMigration(nodes, TwoClustersTest.move().sourceState());
        SharedClusterMigration shared = observe((KafkaCluster) cluster, nodes);
        ChangePlan plan =
                switch (cluster.target().orElseThrow().strategy()) {
                    case DrainOutPlanBuilder.STRATEGY -> DrainOutPlanBuilder.build("fleet", twoClusters);
                    case MirrorMakerPlanBuilder.STRATEGY -> MirrorMakerPlanBuilder.build("fleet", twoClusters);
                    default -> SharedClusterPlanBuilder.build("fleet", shared);
                };
        return new KafkaPlanningSnapshot(twoClusters, shared.quorum(), List.of()).addStrategyAdvice(plan);
    }

    /** Plans a move between two running clusters as the server does. */
    public static ChangePlan planLive(Cluster cluster, KafkaConnections connections) {
        String strategy = cluster.target().orElseThrow().strategy();
        return new TwoClusterPlanner(
                        PlanningSnapshotReader.forTwoClusters(connections, Clock.systemUTC()),
                        strategy,
                        ApplicationCatalog.NONE,
                        strategy.equals(DrainOutPlanBuilder.STRATEGY)
                                ? DrainOutPlanBuilder::build
                                : MirrorMakerPlanBuilder::build)
                .createPlan("fleet", cluster);
    }

    private static SharedClusterMigration observe(KafkaCluster cluster, MigrationNodes nodes) {
        KafkaMetadata metadata = cluster.metadata().orElseThrow();
        SharedClusterMigration sample = metadata.mode() == KafkaMetadata.Mode.KRAFT
                ? PaymentsClusterFixture.healthy()
                : ZooKeeperPlanTest.move(ServerMode.LEADER);
        return new SharedClusterMigration(
                nodes,
                sample.observed(),
                sample.quorum(),
                sample.zookeeper()
                        .map(zooKeeper -> new ZooKeeperMigration(
                                cluster.name(),
                                metadata,
                                cluster.target().orElseThrow().zookeeperServers(),
                                zooKeeper.ensemble(),
                                zooKeeper.promotion())),
                sample.sourceConfiguration(),
                sample.traffic());
    }
}

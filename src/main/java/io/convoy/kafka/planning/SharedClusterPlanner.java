package io.convoy.kafka.planning;

import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.sharedcluster.KafkaFacts;
import io.convoy.kafka.sharedcluster.SharedClusterMigration;
import io.convoy.kafka.sharedcluster.SharedClusterPlan;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.Fact;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;

/** Plans a migration in which new brokers join the existing Kafka cluster and take over its partitions. */
@Singleton
final class SharedClusterPlanner implements SnapshotPlanner {

    private static final Logger LOG = Logger.getLogger(SharedClusterPlanner.class);

    private final KafkaConnections links;
    private final KafkaSurvey survey;
    private final Clock clock;

    SharedClusterPlanner(KafkaConnections links, Clock clock) {
        this.links = links;
        this.survey = KafkaSurvey.ofOneCluster(links);
        this.clock = clock;
    }

    @Override
    public String strategy() {
        return SharedClusterPlan.STRATEGY;
    }

    @Override
    public KafkaSurvey survey() {
        return survey;
    }

    @Override
    public ChangePlan draft(String fleet, KafkaSnapshot seen) {
        return SharedClusterPlan.of(
                fleet, look(seen, move -> move.surveyed(links.to(seen.cluster()), clock.instant())));
    }

    @Override
    public List<Fact> facts(KafkaSnapshot seen) {
        return KafkaFacts.of(look(seen, UnaryOperator.identity()));
    }

    /**
     * Builds the migration from the snapshot, or from the inventory alone if the cluster is unreachable.
     *
     * @param readDetails reads the additional state that only this strategy's steps need
     */
    private static SharedClusterMigration look(KafkaSnapshot seen, UnaryOperator<SharedClusterMigration> more) {
        if (seen.view().isEmpty()) {
            return SharedClusterMigration.unobserved(seen.cluster(), seen.move().shutOut());
        }
        try {
            return more.apply(SharedClusterMigration.observed(
                    seen.move().nodes(), seen.view().get(), seen.quorum()));
        } catch (UnreachableKafkaException e) {
            LOG.infof(
                    "Convoy cannot observe cluster %s and plans it from the inventory alone: %s",
                    seen.cluster().name(), e.getMessage());
            return SharedClusterMigration.unobserved(seen.cluster(), e.why());
        }
    }
}

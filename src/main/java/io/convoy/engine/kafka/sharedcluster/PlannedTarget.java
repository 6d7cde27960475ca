package io.convoy.engine.kafka.sharedcluster;

import io.convoy.engine.kafka.config.BrokerTemplate;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import java.util.Optional;

/**
 * The Kafka cluster to which a plan's new brokers must belong.
 *
 * @param isSeparate whether the brokers form a second cluster instead of joining the source
 */
public record PlannedTarget(String datacenter, String clusterId, boolean isSeparate) {

    /** Returns empty for a plan that creates no brokers, and for one that has not seen the cluster that they join. */
    public static Optional<PlannedTarget> of(ChangePlan plan) {
        for (PlannedStep planned : plan.steps()) {
            if (planned.apply() instanceof FoundCluster found) {
                return Optional.of(new PlannedTarget(found.datacenter(), found.clusterId(), true));
            }
            if (planned.apply() instanceof JoinBrokers join) {
                return KafkaFacts.findClusterId(plan.facts())
                        .map(id -> new PlannedTarget(join.datacenter(), id, false));
            }
        }
        return Optional.empty();
    }

    public boolean isOrderedBy(Step step) {
        return step instanceof ProvisionNodes order
                && order.software().equals(BrokerTemplate.SOFTWARE)
                && order.datacenter().equals(datacenter);
    }
}

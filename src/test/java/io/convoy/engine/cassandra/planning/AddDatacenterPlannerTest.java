package io.convoy.engine.cassandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.model.SampleTopologyBuilder;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologySource;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.review.StalenessVerdict;
import io.convoy.migration.plan.review.StalenessVerdict.Fresh;
import io.convoy.migration.plan.review.StalenessVerdict.MustPlanAgain;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class AddDatacenterPlannerTest {

    private static final TopologySource UNREACHABLE = cluster -> {
        throw new UnreachableClusterException("Nobody answers");
    };

    @Test
    void thePlanFollowsTheObservedRing() {
        ChangePlan plan = planner(cluster -> TestClusters.ring()).createPlan("acme", TestClusters.orders());

        assertThat(plan.isBlocked()).isFalse();
        assertThat(plan.strategy()).isEqualTo("cassandra-add-datacenter");
        assertThat(plan.fleet()).isEqualTo("acme");
    }

    @Test
    void theFactsOfAnUnchangedRingAreFresh() {
        AddDatacenterPlanner planner = planner(cluster -> TestClusters.ring());
        ChangePlan plan = planner.createPlan("acme", TestClusters.orders());

        assertThat(StalenessVerdict.of(plan.facts(), planner.readFacts(TestClusters.orders())))
                .isInstanceOf(Fresh.class);
    }

    @Test
    void aNewKeyspaceMakesThePlanStale() {
        ChangePlan plan = planner(cluster -> TestClusters.ring()).createPlan("acme", TestClusters.orders());
        Topology later = SampleTopologyBuilder.healthy()
                .withKeyspaces(TestClusters.keyspace("new", TestClusters.perDatacenter("dc_old", 3)))
                .build();

        StalenessVerdict verdict =
                StalenessVerdict.of(plan.facts(), planner(cluster -> later).readFacts(TestClusters.orders()));

        assertThat(verdict).isInstanceOf(MustPlanAgain.class);
        assertThat(verdict.changed()).extracting(change -> change.name()).contains("keyspace.new.replication");
    }

    @Test
    void aClusterThatDoesNotAnswerGetsABlockedSketch() {
        ChangePlan plan = planner(UNREACHABLE).createPlan("acme", TestClusters.orders());

        assertThat(plan.isBlocked()).isTrue();
        assertThat(plan.facts()).contains(new Fact("observed", "no", Fact.Weight.BINDING));
        assertThat(plan.steps()).extracting(PlannedStep::phase).contains("rebuild", "retirement");
    }

    @Test
    void anUnreadableLoginIsTreatedLikeAnUnreachableCluster() {
        TopologySource source = cluster -> {
            throw new CredentialResolver.UnreadableSecretException(
                    new SecretReference("env:ORDERS_CQL"), "it is not set");
        };

        assertThat(planner(source).createPlan("acme", TestClusters.orders()).isBlocked())
                .isTrue();
    }

    @Test
    void planningReadsTheClusterOnce() {
        AtomicInteger clusterReads = new AtomicInteger();

        planner(cluster -> {
                    clusterReads.incrementAndGet();
                    return TestClusters.ring();
                })
                .createPlan("acme", TestClusters.orders());

        assertThat(clusterReads).hasValue(1);
    }

    @Test
    void aClusterWithoutAccessSettingsIsNotContacted() {
        AtomicInteger clusterReads = new AtomicInteger();
        TopologySource counting = cluster -> {
            clusterReads.incrementAndGet();
            return TestClusters.ring();
        };
        Cluster hidden =
                TestClusters.orders(List.of(TestClusters.target(3, Optional.of("dc_old"))), Map.of(), Optional.empty());

        planner(counting).createPlan("acme", hidden);

        assertThat(clusterReads).hasValue(0);
    }

    private static AddDatacenterPlanner planner(TopologySource source) {
        return new AddDatacenterPlanner(
                source,
                name -> Optional.empty(),
                new PlanningSettings() {
                    @Override
                    public String role() {
                        return TestClusters.POLICY.superuser();
                    }

                    @Override
                    public String password() {
                        return TestClusters.POLICY.password().value();
                    }
                },
                Map::of);
    }
}

package io.convoy.kubernetes.planning;

import io.convoy.cassandra.model.TestClusters;
import io.convoy.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.cassandra.ring.Topology;
import io.convoy.inventory.model.Cluster;
import io.convoy.kubernetes.client.InMemoryKubernetesClients;
import io.convoy.kubernetes.model.Resource;
import io.convoy.plan.model.ChangePlan;
import java.util.Optional;

/** Plans the migration of the K8ssandra cluster in {@link InMemoryKubernetesClients}. */
public final class TestK8ssandraPlans {

    private TestK8ssandraPlans() {}

    public static ChangePlan plan(Topology ring) {
        Cluster orders = InMemoryKubernetesClients.orders();
        KubernetesMigration migration =
                new KubernetesStateReader(new InMemoryKubernetesClients()).readMigration(orders, Resource.EMPTY);
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("k8ssandra", orders, Optional.of(ring), KubernetesPhases.of(migration));
    }
}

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
        KubernetesSnapshot snapshot = new KubernetesStateReader(new InMemoryKubernetesClients()).readSnapshot(orders);
        KubernetesMigration migration = new KubernetesMigration(orders, Optional.of(snapshot), Resource.EMPTY);
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("k8ssandra", orders, Optional.of(ring), KubernetesPhases.of(migration));
    }
}

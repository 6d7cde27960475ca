package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.client.KubernetesClients;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlatformPhases;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Plans the migration of the K8ssandra cluster in {@link InMemoryKubernetesClients}. */
public final class TestK8ssandraPlans {

    private TestK8ssandraPlans() {}

    private static PlatformPhases planPhases(KubernetesClients clients, Cluster cluster, Resource template) {
        return KubernetesPhases.of(
                new KubernetesStateReader(clients, FakeRingReader.UNREACHABLE).readMigration(cluster, template));
    }

    /** Returns the Kubernetes steps of this kind that the cluster's plan has, including those that undo others. */
    public static <S extends Step> List<S> listSteps(KubernetesClients clients, Cluster cluster, Class<S> kind) {
        PlatformPhases phases = planPhases(clients, cluster, K8ssandraPlanner.loadTemplate(cluster));
        List<StepDraft> pauses = new TreeMap<>(phases.beforeDecommissionSteps())
                .values().stream().flatMap(List::stream).toList();
        List<StepDraft> drafts = Stream.of(
                        phases.prepareSteps(),
                        phases.startSteps(),
                        phases.detachSteps(),
                        pauses,
                        phases.retireSteps(),
                        phases.aftercareSteps())
                .flatMap(List::stream)
                .toList();
        return StepDraft.assignIds(drafts).stream()
                .flatMap(step -> Stream.concat(Stream.of(step.apply()), step.undo().step().stream()))
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    public static ChangePlan plan(Topology ring) {
        return plan(InMemoryKubernetesClients.orders(), ring);
    }

    public static ChangePlan plan(Cluster orders, Topology ring) {
        return buildPlan(orders, ring, planPhases(new InMemoryKubernetesClients(), orders, Resource.EMPTY));
    }

    public static ChangePlan planWithTemplate(KubernetesClients clients, Cluster orders, Topology ring) {
        return buildPlan(orders, ring, planPhases(clients, orders, K8ssandraPlanner.loadTemplate(orders)));
    }

    private static ChangePlan buildPlan(Cluster orders, Topology ring, PlatformPhases phases) {
        return new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan("k8ssandra", orders, Optional.of(ring), phases);
    }
}

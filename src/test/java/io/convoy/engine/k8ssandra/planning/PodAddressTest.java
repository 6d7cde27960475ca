package io.convoy.engine.k8ssandra.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.RingMember;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.engine.cassandra.planning.PlanFacts;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyYaml;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.model.ClusterManifestBuilder;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.review.FactChange;
import io.convoy.migration.plan.review.StalenessVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Compares a plan with its cluster after the first pod has restarted. Kubernetes and the ring are imitated. */
class PodAddressTest {

    private static final Cluster ORDERS = InMemoryKubernetesClients.orders();
    private static final Topology RING = TopologyYaml.read("demo-topology.yaml");
    private static final ChangePlan PLAN = TestK8ssandraPlans.plan(RING);
    private static final RingMember FIRST = RING.members().get(0);

    @Test
    void aNewAddressIsNoChange() {
        assertThat(listChanges("127.1.1.9", FIRST.hostId(), Resource.EMPTY)).isEmpty();
    }

    @Test
    void anotherNodeIsAChangeAtAnyAddress() {
        assertThat(listChanges("127.1.1.9", "other", Resource.EMPTY))
                .containsExactly("node.127.1.1.1", "node.127.1.1.9");
        assertThat(listChanges("127.1.1.1", "other", Resource.EMPTY)).containsExactly("node.127.1.1.1", "node.other");
    }

    @Test
    void otherSeedsInTheTemplateAreAChange() {
        assertThat(listChanges(
                        "127.1.1.9",
                        FIRST.hostId(),
                        ClusterManifestBuilder.withSeeds(Resource.EMPTY, List.of("127.1.1.9"))))
                .containsExactly("kubernetes.manifest");
    }

    private static List<String> listChanges(String address, String hostId, Resource template) {
        InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
        sides.source.changeResource(
                ResourceKind.CASSANDRA_DATACENTER,
                "orders",
                "dc-old",
                Map.of("status", Map.of("nodeStatuses", Map.of("orders-dc-old-r1-sts-0", Map.of("ip", address)))));
        Topology ring =
                TopologyYaml.replace(TopologyYaml.replace(RING, FIRST.address(), address), FIRST.hostId(), hostId);
        List<Fact> facts = new AddDatacenterPlanBuilder(TestClusters.POLICY)
                .buildPlan(
                        "k8ssandra",
                        ORDERS,
                        Optional.of(ring),
                        KubernetesPhases.of(new KubernetesStateReader(sides, FakeRingReader.UNREACHABLE)
                                .readMigration(ORDERS, PodSeeds.keepPlanned(template, PLAN))))
                .facts();
        return StalenessVerdict.of(PLAN.facts(), PlanFacts.withPlannedAddresses(facts, ring.members(), PLAN))
                .changed()
                .stream()
                .map(FactChange::name)
                .toList();
    }
}

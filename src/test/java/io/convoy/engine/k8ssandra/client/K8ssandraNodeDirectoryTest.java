package io.convoy.engine.k8ssandra.client;

import static io.convoy.engine.k8ssandra.client.ReferenceTopology.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class K8ssandraNodeDirectoryTest {

    private final ReferenceTopology topology = new ReferenceTopology();
    private final K8ssandraNodeDirectory directory = new K8ssandraNodeDirectory(topology);
    private final Cluster carts = ReferenceTopology.inventory("carts", "");

    @Test
    void nodesAreReadFromThePodsOfEveryDataPlane() {
        topology.plane("old-west")
                .changeResource(ResourceKind.POD, NAMESPACE, "carts-west-3", "{metadata: {deletionTimestamp: now}}");

        assertThat(directory.findEndpoints(carts))
                .extracting(Endpoint::host)
                .containsExactly("127.2.1.1", "127.2.1.2", "127.2.1.3", "127.2.2.1", "127.2.2.2");
    }

    @Test
    void aDataPlaneThatDoesNotAnswerHidesOnlyItsOwnNodes() {
        KubernetesClients withoutEast = access -> {
            if (access.context().equals(Optional.of("old-east"))) {
                throw new KubernetesException("does not answer", false);
            }
            return topology.getApi(access);
        };

        assertThat(new K8ssandraNodeDirectory(withoutEast).findEndpoints(carts)).hasSize(3);
    }

    @Test
    void withNodePortsANodeHasItsHostsAddressButNotItsManagementApi() {
        changeCarts("{cassandra: {networking: {nodePort: {native: 30001}}}}");
        topology.plane("old-east")
                .changeResource(
                        ResourceKind.POD,
                        NAMESPACE,
                        "carts-east-1",
                        "{spec: {containers: [{ports: [{name: mgmt-api-http, containerPort: 8081}]}]}}");
        KubernetesSide side = KubernetesSides.of(carts, topology).source();

        assertThat(directory.findEndpoints(carts)).startsWith(new Endpoint("127.9.9.1", 30001));
        assertThat(side.listPods(side.requireDatacenter("east")).get(0).managementApi())
                .isEqualTo(new Endpoint("127.2.1.1", 8081));
    }

    @Test
    void theSuperuserIsOfferedToJmxWithoutReaperBecauseOlderOperatorsAskForIt() {
        assertThat(directory.findJmxLogin(carts)).contains("admin:secret");

        changeCarts("{auth: false}");

        assertThat(directory.findJmxLogin(carts)).isEmpty();
    }

    @Test
    void aPlainClustersNodesAndLoginAreFoundInItsDataPlanes() {
        topology.makePlain("carts");

        assertThat(directory.findEndpoints(carts)).hasSize(6);
        assertThat(directory.findLogin(carts)).contains("admin:plain");
    }

    private void changeCarts(String spec) {
        topology.plane("old")
                .changeResource(ResourceKind.K8SSANDRA_CLUSTER, NAMESPACE, "carts", "{spec: " + spec + "}");
    }
}

package io.convoy.cli.demo;

import io.convoy.cli.client.ConvoyClient;
import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.DataLoadSpec;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cluster of {@code inventory/demo-k8ssandra.yaml}: a K8ssandra cluster that is migrated from one Kubernetes
 * cluster to another. The {@code Lab} runs its Cassandra nodes as local processes.
 */
public final class K8ssandraDemoCluster implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("shop");

    private static final String SOURCE_DATACENTER = "dc-old";
    private static final String TARGET_DATACENTER = "dc-new";
    private static final int NODE_COUNT = 2;

    /**
     * The shape of the source cluster.
     *
     * @param datacenters its datacenters; the clients use {@code dc-old}
     * @param dataPlanes the {@code k8sContext} of each datacenter, or an empty list if all run in the Kubernetes
     *     cluster of the control plane
     * @param extraSpec more keys of the K8ssandraCluster's {@code spec}, as YAML
     */
    record Layout(List<String> datacenters, List<String> dataPlanes, String extraSpec) {}

    private final Lab lab;
    private final Layout layout;
    private final Path directory;
    private @Nullable K8ssandraLab kubernetes;

    K8ssandraDemoCluster(Lab lab, DemoDirectory demoDirectory) {
        this(lab, demoDirectory, new Layout(List.of(SOURCE_DATACENTER), List.of(), "{}"));
    }

    /** Creates the cluster without starting it. */
    K8ssandraDemoCluster(Lab lab, DemoDirectory demoDirectory, Layout layout) {
        this.lab = lab;
        this.layout = layout;
        this.directory = demoDirectory.directory().resolve("kubernetes");
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String describeMigration() {
        return "a K8ssandraCluster of 2 real Cassandra nodes on one Kubernetes API server → one of 2 on another";
    }

    /**
     * Returns the environment variables that the Convoy server needs for this cluster. They let it read secret files
     * from the demo's directory, and mark the CQL login of the simulated operators as a tool, so that its connections
     * do not count as application clients.
     */
    @Override
    public Map<String, String> secrets() {
        Map<String, String> variables = new HashMap<>(Map.of(
                "CONVOY_SECRETS_DIRECTORIES",
                directory.toString(),
                "CONVOY_CASSANDRA_PASSWORD",
                OrdersDemoCluster.randomPassword()));
        if (!K8ssandraLab.hasRealOperators()) {
            variables.put("CONVOY_CASSANDRA_TOOLS_CLIENTS", LabAccounts.OPERATOR);
        }
        return variables;
    }

    @Override
    public String completeInventory(String inventory) {
        return inventory.replace(
                "/etc/convoy/kubeconfig", kubernetes().kubeconfig().toString());
    }

    /**
     * Starts the Kubernetes API servers and creates the source cluster. It first sets the "machine image", the lab's
     * default settings for every node of the cluster, so that the nodes do not flush to disk on schema changes.
     */
    @Override
    public void start() {
        lab.directory().setMachineImage(CLUSTER, LabCluster.SKIP_SCHEMA_FLUSH_SETTINGS);
        K8ssandraLab kubernetesLab = K8ssandraLab.start(directory, lab, layout.dataPlanes());
        kubernetes = kubernetesLab;
        kubernetesLab.createSuperuserSecret(CLUSTER, LabAccounts.operatorLogin(List.of(), SOURCE_DATACENTER));
        kubernetesLab.createCluster(CLUSTER, layout.datacenters(), KubernetesObject.parse(layout.extraSpec()));
        LabAccounts.createApplication(operatorClientConfig());
    }

    /**
     * Fills the keyspace {@code shop}, and creates the schemas of the two demo clients: the witness, which writes rows
     * and checks that none is lost, and the job that creates and drops tables.
     */
    @Override
    public void loadData(ByteSize dataSize) {
        Map<String, Integer> replicationFactors = layout.datacenters().stream()
                .collect(Collectors.toMap(datacenter -> datacenter, datacenter -> NODE_COUNT));
        DataLoader.load(
                operatorClientConfig(),
                new DataLoadSpec(List.of(new KeyspaceLayout.NetworkTopology("shop", replicationFactors)), dataSize),
                progress -> {});
        CassandraWitness.createSchema(operatorClientConfig(), replicationFactors);
        TableDropper.createSchema(
                operatorClientConfig(), new KeyspaceLayout.NetworkTopology(TableDropper.KEYSPACE, replicationFactors));
    }

    CqlClientConfig operatorClientConfig() {
        return LabAccounts.operatorLogin(kubernetes().findNodeAddresses(SOURCE_DATACENTER), SOURCE_DATACENTER);
    }

    @Override
    public CassandraDemoWorkload startWorkload(ConvoyClient client) {
        return CassandraDemoWorkload.start(
                client,
                CLUSTER,
                applicationClientConfig(SOURCE_DATACENTER),
                () -> applicationClientConfig(TARGET_DATACENTER),
                // Every write goes to all datacenters, so the rate falls with their number to keep the load on two
                // cores.
                CassandraDemoWorkload.REQUESTS_PER_SECOND / layout.datacenters().size());
    }

    CqlClientConfig applicationClientConfig(String datacenter) {
        return LabAccounts.applicationLogin(kubernetes().findNodeAddresses(datacenter), datacenter);
    }

    /** Reports the K8ssandra resources that remain in the old Kubernetes cluster after a completed migration. */
    @Override
    public List<String> verifyIndependently(boolean rolledBack) {
        return rolledBack ? List.of() : kubernetes().listOldSideResources();
    }

    K8ssandraLab kubernetes() {
        return Objects.requireNonNull(kubernetes, "Kubernetes has not been started");
    }

    @Override
    public void close() {
        if (kubernetes != null) {
            kubernetes.close();
        }
    }
}

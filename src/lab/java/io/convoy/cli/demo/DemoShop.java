package io.convoy.cli.demo;

import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.cassandraclients.DataLoader;
import io.convoy.lab.cassandraclients.KeyspaceLayout;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.cassandraclients.LoadOrder;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.k8ssandra.K8ssandraLab;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The cluster of {@code inventory/demo-k8ssandra.yaml}: a K8ssandra cluster that is migrated from one Kubernetes
 * cluster to another.
 */
public final class DemoShop implements DemoCluster {

    public static final ClusterName CLUSTER = new ClusterName("shop");

    private static final String OLD = "dc-old";
    private static final String NEW = "dc-new";
    private static final int NODES = 2;

    private final Lab lab;
    private final List<String> datacenters;
    private final Path directory;
    private @Nullable K8ssandraLab kubernetes;

    DemoShop(Lab lab, DemoPlace place) {
        this(lab, place, List.of(OLD));
    }

    /**
     * Creates the cluster without starting it.
     *
     * @param datacenters the datacenters of the source cluster; its clients use {@code dc-old}
     */
    DemoShop(Lab lab, DemoPlace place, List<String> datacenters) {
        this.lab = lab;
        this.datacenters = List.copyOf(datacenters);
        this.directory = place.directory().resolve("kubernetes");
    }

    @Override
    public String name() {
        return CLUSTER.value();
    }

    @Override
    public String story() {
        return "a K8ssandraCluster of 2 real Cassandra nodes on one Kubernetes API server → one of 2 on another";
    }

    /**
     * Returns the server settings for this cluster. They allow the inventory to name files in its directory, and they
     * declare the CQL login of the lab's Kubernetes operators a tool instead of a client.
     */
    @Override
    public Map<String, String> secrets() {
        return Map.of(
                "CONVOY_SECRETS_DIRECTORIES", directory.toString(),
                "CONVOY_CASSANDRA_TOOLS_CLIENTS", LabAccounts.OPERATOR,
                "CONVOY_CASSANDRA_PASSWORD", DemoSource.randomPassword());
    }

    @Override
    public String completed(String inventory) {
        return inventory.replace(
                "/etc/convoy/kubeconfig", kubernetes().kubeconfig().toString());
    }

    @Override
    public void start() {
        lab.directory().configure(CLUSTER, LabCluster.NEVER_KILLED);
        K8ssandraLab started = K8ssandraLab.start(directory, lab);
        kubernetes = started;
        started.createSecret(CLUSTER, LabAccounts.operator(List.of(), OLD));
        started.createCluster(CLUSTER, datacenters);
        LabAccounts.createApplication(operator());
    }

    @Override
    public void fill(ByteSize data) {
        Map<String, Integer> everywhere =
                datacenters.stream().collect(Collectors.toMap(datacenter -> datacenter, datacenter -> NODES));
        DataLoader.load(
                operator(),
                new LoadOrder(List.of(new KeyspaceLayout.NetworkTopology("shop", everywhere)), data),
                progress -> {});
        CassandraWitness.createSchema(operator(), everywhere);
        TableDropper.createSchema(operator(), new KeyspaceLayout.NetworkTopology(TableDropper.KEYSPACE, everywhere));
    }

    ClientRoute operator() {
        return LabAccounts.operator(kubernetes().addresses(OLD), OLD);
    }

    @Override
    public DemoUsers use(ConvoyClient convoy) {
        return DemoClients.start(convoy, CLUSTER, application(OLD), () -> application(NEW));
    }

    private ClientRoute application(String datacenter) {
        return LabAccounts.application(kubernetes().addresses(datacenter), datacenter);
    }

    @Override
    public List<String> independentLook(boolean rolledBack) {
        return rolledBack ? List.of() : kubernetes().leftOnTheOldSide();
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

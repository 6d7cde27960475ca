package io.convoy.cassandra.preflight;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.base.ClusterName;
import io.convoy.base.SecretReference;
import io.convoy.cassandra.access.JumpCommand;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.ContactPoints;
import io.convoy.cassandra.link.CredentialResolver;
import io.convoy.cassandra.link.CassandraLogins;
import io.convoy.cassandra.model.Timeouts;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepDriver;
import io.convoy.execution.run.StepHandler;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.lab.servers.CassandraJmxOperations;
import io.convoy.plan.model.Step;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Runs single steps on a Cassandra cluster in the lab, as the engine would, but without a Convoy server. */
public final class MoveRig implements AutoCloseable {

    public static final String OWN_ROLE = "convoy_admin";
    public static final SecretReference OWN_PASSWORD = new SecretReference("env:OWN");

    private static final Map<String, String> SECRETS = Map.of("OPERATOR", "operator:laboratory", "OWN", "own'secret");
    private static final StepDriver.Patience PATIENCE =
            new StepDriver.Patience(Duration.ofMinutes(8), Duration.ofSeconds(1));

    private final Cluster cluster;
    private final CassandraConnections links;
    private final StepDriver driver;

    public MoveRig(ClusterName name, List<String> addresses) {
        this(cluster(name, addresses), SECRETS, Map.of());
    }

    public MoveRig(Cluster cluster, Map<String, String> secrets, Map<String, JumpCommand> commands) {
        this.cluster = cluster;
        CassandraLogins logins = new CassandraLogins(new CredentialResolver(secrets::get), new CassandraLogins.OwnRole(OWN_ROLE, OWN_PASSWORD));
        this.links = new CassandraConnections(logins, Timeouts.DEFAULT, commands);
        this.driver = new StepDriver(cluster, PATIENCE, exception -> false);
    }

    private static Cluster cluster(ClusterName name, List<String> addresses) {
        List<Node> nodes = addresses.stream()
                .map(address -> new Node(address.replace('.', '-'), Optional.of(address), "r1", Optional.empty()))
                .toList();
        Access access = new Access(
                List.of(new Endpoint(addresses.get(0), ContactPoints.NATIVE_PORT)),
                Optional.of(new SecretReference("env:OPERATOR")),
                Optional.empty());
        Ownership standing = new Ownership(Environment.DEVELOPMENT, "standard", Owner.UNKNOWN, Map.of());
        return new CassandraCluster(
                new ClusterProfile(name, "5.0.9", standing, Optional.empty()),
                List.of(new Datacenter("dc_old", "lab", "local", new NamedNodes(nodes))),
                Optional.of(access),
                Optional.empty());
    }

    public Cluster cluster() {
        return cluster;
    }

    public CassandraConnections links() {
        return links;
    }

    public ClusterConnections link() {
        return links.forCluster(cluster);
    }

    /** Polls the step until it is done, and returns its evidence. The test fails if the step fails. */
    public <S extends Step> List<String> complete(StepHandler<S, ?> handler, S step) {
        return driver.complete(handler, step);
    }

    /** Starts the step with empty memory, and polls it until its outcome meets the condition. */
    public <S extends Step> Outcome until(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        return driver.until(handler, step, wish);
    }

    /** Polls the step until its outcome meets the condition, keeping the step memory of earlier polls. */
    public <S extends Step> Outcome goOn(StepHandler<S, ?> handler, S step, Predicate<Outcome> wish) {
        return driver.goOn(handler, step, wish);
    }

    /**
     * Returns the values of the table's {@code id} column from one node's own copy, for the ranges that the node
     * replicates.
     */
    public Set<Integer> ownIds(String table, String address) {
        return new CassandraJmxOperations(address)
                .withStaticReplicaOrder(() -> ids(table, address, ConsistencyLevel.LOCAL_ONE));
    }

    /** Returns the values of the table's {@code id} column, with the given node as coordinator. */
    public Set<Integer> ids(String table, String address, ConsistencyLevel level) {
        Set<Integer> ids = new HashSet<>();
        SimpleStatement statement = SimpleStatement.newInstance("SELECT id FROM " + table)
                .setConsistencyLevel(level)
                .setTimeout(Duration.ofMinutes(2));
        for (Row row : link().cqlNode(address).session().execute(statement)) {
            ids.add(row.getInt("id"));
        }
        return ids;
    }

    @Override
    public void close() {
        links.close();
    }
}

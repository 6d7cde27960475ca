package io.convoy.engine.cassandra.preflight;

import static org.awaitility.Awaitility.await;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.SecretReference;
import io.convoy.engine.cassandra.access.JumpCommand;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.connection.CassandraLogins;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.ContactPoints;
import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.model.Timeouts;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.engine.cassandra.ring.SchemaAgreement;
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
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.TestStreams;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Runs single steps on a Cassandra cluster in the lab, as the engine would, but without a Convoy server. */
public final class CassandraRig implements AutoCloseable {

    public static final String CONVOY_ROLE = "convoy_admin";
    public static final SecretReference CONVOY_PASSWORD = new SecretReference("env:OWN");

    private static final Map<String, String> SECRETS = Map.of("OPERATOR", "operator:laboratory", "OWN", "own'secret");
    private static final StepDriver.PollLimits POLL_LIMITS =
            new StepDriver.PollLimits(Duration.ofMinutes(8), Duration.ofSeconds(1));

    private final Cluster cluster;
    private final CassandraConnections connections;
    private final StepDriver driver;

    public CassandraRig(ClusterName name, List<String> addresses) {
        this(buildCluster(name, addresses), SECRETS, Map.of());
    }

    public CassandraRig(Cluster cluster, Map<String, String> secrets, Map<String, JumpCommand> commands) {
        this.cluster = cluster;
        CassandraLogins logins = new CassandraLogins(
                new CredentialResolver(secrets::get), new CassandraLogins.OwnRole(CONVOY_ROLE, CONVOY_PASSWORD));
        this.connections = new CassandraConnections(logins, Timeouts.DEFAULT, commands);
        this.driver = new StepDriver(cluster, POLL_LIMITS, exception -> false);
    }

    private static Cluster buildCluster(ClusterName name, List<String> addresses) {
        List<Node> nodes = addresses.stream()
                .map(address -> new Node(address.replace('.', '-'), Optional.of(address), "r1", Optional.empty()))
                .toList();
        Access access = new Access(
                List.of(new Endpoint(addresses.get(0), ContactPoints.NATIVE_PORT)),
                Optional.of(new SecretReference("env:OPERATOR")),
                Optional.empty());
        Ownership ownership = new Ownership(Environment.DEVELOPMENT, "standard", Owner.UNKNOWN, Map.of());
        return new CassandraCluster(
                new ClusterProfile(name, "5.0.9", ownership, Optional.empty()),
                List.of(new Datacenter("dc_old", "lab", "local", new NamedNodes(nodes))),
                Optional.of(access),
                Optional.empty());
    }

    public Cluster cluster() {
        return cluster;
    }

    public CassandraConnections connections() {
        return connections;
    }

    public RunNotes notes() {
        return driver.notes();
    }

    public TestStreams streams() {
        return driver.streams;
    }

    public ClusterConnections clusterConnections() {
        return connections.forCluster(cluster);
    }

    /** Polls the step until it is done, and returns its evidence. The test fails if the step fails. */
    public <S extends Step> List<String> completeStep(StepHandler<S, ?> handler, S step) {
        return driver.completeStep(handler, step);
    }

    /** Starts the step with empty memory, and polls it until its outcome meets the condition. */
    public <S extends Step> Outcome pollUntil(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        return driver.pollUntil(handler, step, condition);
    }

    /** Polls the step until its outcome meets the condition, keeping the step memory of earlier polls. */
    public <S extends Step> Outcome continueUntil(StepHandler<S, ?> handler, S step, Predicate<Outcome> condition) {
        return driver.continueUntil(handler, step, condition);
    }

    /**
     * Returns the values of the table's {@code id} column from one node's own copy, for the ranges that the node
     * replicates.
     */
    public Set<Integer> readLocalIds(String table, String address) {
        return new CassandraJmxOperations(address)
                .withStaticReplicaOrder(() -> readIds(table, address, ConsistencyLevel.LOCAL_ONE));
    }

    /** Returns the values of the table's {@code id} column, with the given node as coordinator. */
    public Set<Integer> readIds(String table, String address, ConsistencyLevel level) {
        Set<Integer> ids = new HashSet<>();
        SimpleStatement statement = SimpleStatement.newInstance("SELECT id FROM " + table)
                .setConsistencyLevel(level)
                .setTimeout(Duration.ofMinutes(2));
        for (Row row : clusterConnections().cqlNode(address).session().execute(statement)) {
            ids.add(row.getInt("id"));
        }
        return ids;
    }

    /** Waits until every node has applied all schema changes. */
    public void awaitSchemaAgreement(Duration timeout) {
        await().atMost(timeout).until(() -> new SchemaAgreement(connections)
                .findDisagreement(clusterConnections(), Ring.of(clusterConnections()))
                .isEmpty());
    }

    @Override
    public void close() {
        connections.close();
    }
}

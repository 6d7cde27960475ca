package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A superuser's session with one Cassandra cluster, used to manage keyspace replication and roles. */
public final class ClusterAdministrator implements AutoCloseable {

    private final CqlSession session;

    private ClusterAdministrator(CqlSession session) {
        this.session = session;
    }

    /** Opens a session, and throws the driver's exception if the login fails. */
    public static ClusterAdministrator login(CqlClientConfig clientConfig) {
        return new ClusterAdministrator(clientConfig.connect(CqlClientConfig.SCHEMA_TIMEOUT));
    }

    /**
     * Returns each keyspace's replication factors by datacenter. A keyspace that does not use {@code
     * NetworkTopologyStrategy} has an empty map.
     */
    public Map<String, Map<String, Integer>> readReplication() {
        return session.execute("SELECT keyspace_name, replication FROM system_schema.keyspaces").all().stream()
                .collect(Collectors.toMap(
                        row -> row.getString("keyspace_name"), ClusterAdministrator::parseReplicationFactors));
    }

    private static Map<String, Integer> parseReplicationFactors(Row row) {
        Map<String, Integer> factors = new TreeMap<>();
        Map<String, String> options = row.get("replication", TypeCodecs.mapOf(TypeCodecs.TEXT, TypeCodecs.TEXT));
        if (options != null && options.getOrDefault("class", "").endsWith("NetworkTopologyStrategy")) {
            options.forEach((key, value) -> {
                if (!key.equals("class")) {
                    factors.put(key, Integer.valueOf(value));
                }
            });
        }
        return factors;
    }

    /** Replaces a keyspace's entire replication and waits for schema agreement. */
    public void setReplication(String keyspace, Map<String, Integer> factors) {
        session.execute("ALTER KEYSPACE \"" + keyspace + "\" WITH replication = "
                + new KeyspaceLayout.NetworkTopology(keyspace, factors).replicationClause());
    }

    public void createKeyspace(String keyspace, Map<String, Integer> factors) {
        session.execute(new KeyspaceLayout.NetworkTopology(keyspace, factors).createStatement());
    }

    /** Creates a superuser for the given login. If the role already exists, only its password is set. */
    public void upsertSuperuser(CqlClientConfig login) {
        // The role is either created or altered, never both, because Cassandra refuses to set a password twice within
        // five seconds.
        boolean exists = session.execute("SELECT role FROM system_auth.roles WHERE role = ?", login.user())
                        .one()
                != null;
        session.execute(
                exists
                        ? "ALTER ROLE \"%s\" WITH PASSWORD = '%s'"
                                .formatted(login.user(), login.password().replace("'", "''"))
                        : LabAccounts.createRoleStatement(login, true));
    }

    @Override
    public void close() {
        session.close();
    }

    /** Fails unless every node of the local datacenter reaches a quorum of {@code system_auth} in each datacenter. */
    public void requireAuthQuorumInEachDatacenter() {
        SimpleStatement read = SimpleStatement.newInstance(
                        "SELECT role FROM system_auth.roles WHERE role = 'cassandra'")
                .setConsistencyLevel(DefaultConsistencyLevel.EACH_QUORUM);
        session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getDistance() == NodeDistance.LOCAL)
                .forEach(node -> session.execute(read.setNode(node)));
    }
}

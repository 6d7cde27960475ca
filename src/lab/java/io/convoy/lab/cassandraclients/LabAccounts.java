package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.nodes.LabCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The roles of a lab's Cassandra cluster: a superuser named {@code operator} and an unprivileged role named {@code
 * application}.
 */
public final class LabAccounts {

    public static final String OPERATOR = "operator";
    public static final String APPLICATION = "application";

    // A fixed password is acceptable, because lab servers listen only on loopback and hold no valuable data.
    private static final String PASSWORD = "laboratory";
    private static final String DEFAULT_SUPERUSER = "cassandra";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(4);

    private LabAccounts() {}

    public static CqlClientConfig operatorLogin(List<String> contactPoints, String localDatacenter) {
        return new CqlClientConfig(contactPoints, localDatacenter, OPERATOR, PASSWORD);
    }

    public static CqlClientConfig applicationLogin(List<String> contactPoints, String localDatacenter) {
        return new CqlClientConfig(contactPoints, localDatacenter, APPLICATION, PASSWORD);
    }

    /**
     * Creates the roles {@code operator} and {@code application} in a new single-datacenter cluster, and waits until
     * both can log in to every node.
     */
    public static void createRoles(LabCluster cluster, String datacenter) {
        createRoles(operatorLogin(cluster.addresses(), datacenter));
    }

    /** Creates the roles {@code operator} and {@code application}, and waits until both can log in to every node. */
    public static void createRoles(CqlClientConfig operator) {
        CqlClientConfig application = operator.withLogin(APPLICATION, PASSWORD);
        createInitialRoles(
                operator, List.of(createRoleStatement(operator, true), createRoleStatement(application, false)));
        awaitLoginOnEveryNode(operator);
        awaitLoginOnEveryNode(application);
    }

    /**
     * Creates the roles {@code operator} and {@code application} in a new cluster that has several datacenters of one
     * node each.
     */
    public static void createRolesInEachDatacenter(Map<String, String> nodeByDatacenter) {
        CqlClientConfig application = applicationLogin(
                List.copyOf(nodeByDatacenter.values()),
                nodeByDatacenter.keySet().iterator().next());
        CqlClientConfig operator = application.withLogin(OPERATOR, PASSWORD);
        createInitialRoles(
                application,
                nodeByDatacenter.keySet().stream().collect(Collectors.toMap(datacenter -> datacenter, datacenter -> 1)),
                List.of(createRoleStatement(operator, true), createRoleStatement(application, false)));
        nodeByDatacenter.forEach((datacenter, node) -> {
            awaitLoginOnEveryNode(operatorLogin(List.of(node), datacenter));
            awaitLoginOnEveryNode(applicationLogin(List.of(node), datacenter));
        });
    }

    /** Creates one superuser in a new single-datacenter cluster, and waits until it can log in to every node. */
    public static void createSuperuser(CqlClientConfig superuser) {
        createInitialRoles(superuser, List.of(createRoleStatement(superuser, true)));
        awaitLoginOnEveryNode(superuser);
    }

    /**
     * Creates the application role in a cluster that already has the operator role, and waits until it can log in to
     * every node.
     */
    public static void createApplication(CqlClientConfig operator) {
        CqlClientConfig application = operator.withLogin(APPLICATION, PASSWORD);
        try (CqlSession session = operator.connect(CqlClientConfig.SCHEMA_TIMEOUT)) {
            session.execute(createRoleStatement(application, false));
        }
        awaitLoginOnEveryNode(application);
    }

    private static void createInitialRoles(CqlClientConfig clientConfig, List<String> roleStatements) {
        createInitialRoles(
                clientConfig,
                Map.of(
                        clientConfig.localDatacenter(),
                        Math.min(3, clientConfig.contactPoints().size())),
                roleStatements);
    }

    private static void createInitialRoles(
            CqlClientConfig clientConfig, Map<String, Integer> replicas, List<String> roleStatements) {
        try (CqlSession session = awaitFirstLogin(clientConfig.withLogin(DEFAULT_SUPERUSER, DEFAULT_SUPERUSER))) {
            session.execute("ALTER KEYSPACE system_auth WITH replication = "
                    + new KeyspaceLayout.NetworkTopology("system_auth", replicas).replicationClause());
            // A node that has not yet seen the new replication would write roles to only one replica.
            awaitCondition("schema agreement", session::checkSchemaAgreement);
            awaitCondition("a read of the roles from all replicas", () -> tryReadRolesFromAllReplicas(session));
            roleStatements.forEach(session::execute);
        }
    }

    /**
     * Reads the roles at consistency level ALL, so that read repair copies them to every replica. The default role was
     * written while {@code system_auth} had one replica, so some nodes would otherwise not find it.
     */
    private static boolean tryReadRolesFromAllReplicas(CqlSession session) {
        // The read is sent to every node, because a coordinator that still has the old replication of system_auth reads
        // only one replica. All nodes are tried even after one fails: a read repair through another node may give the
        // failed node the role that it lacks.
        List<Boolean> results = session.getMetadata().getNodes().values().stream()
                .filter(node -> node.getDistance() != NodeDistance.IGNORED)
                .map(node -> tryReadRolesThrough(node, session))
                .toList();
        return !results.contains(false);
    }

    private static boolean tryReadRolesThrough(Node coordinator, CqlSession session) {
        try {
            session.execute(SimpleStatement.newInstance("SELECT * FROM system_auth.roles")
                    .setConsistencyLevel(DefaultConsistencyLevel.ALL)
                    .setNode(coordinator));
            return true;
        } catch (DriverException e) {
            // The query fails while a node is still starting and cannot coordinate requests yet.
            return false;
        }
    }

    /**
     * Waits until the driver, which keeps reconnecting by itself, has logged in to every node of its local datacenter.
     */
    private static void awaitLoginOnEveryNode(CqlClientConfig clientConfig) {
        try (CqlSession session = clientConfig.connect(CqlClientConfig.SCHEMA_TIMEOUT)) {
            awaitCondition("a login to every node", () -> session.getMetadata().getNodes().values().stream()
                    .filter(node -> clientConfig.localDatacenter().equals(node.getDatacenter()))
                    .allMatch(node -> node.getOpenConnections() > 0));
        }
    }

    private static void awaitCondition(String description, BooleanSupplier condition) {
        if (!LabWaits.waitUntil(READY_TIMEOUT, condition)) {
            throw new LabException(
                    "Could not confirm " + description + " within " + READY_TIMEOUT.toMinutes() + " min");
        }
    }

    static String createRoleStatement(CqlClientConfig login, boolean superuser) {
        return "CREATE ROLE IF NOT EXISTS \"%s\" WITH PASSWORD = '%s' AND LOGIN = true AND SUPERUSER = %s"
                .formatted(login.user(), login.password().replace("'", "''"), superuser);
    }

    /**
     * Retries the login until it succeeds, because Cassandra creates its default role some time after a new cluster
     * starts.
     */
    private static CqlSession awaitFirstLogin(CqlClientConfig clientConfig) {
        long deadline = System.nanoTime() + READY_TIMEOUT.toNanos();
        while (true) {
            try {
                return clientConfig.connect(CqlClientConfig.SCHEMA_TIMEOUT);
            } catch (AllNodesFailedException | AuthenticationException e) {
                if (System.nanoTime() > deadline) {
                    throw new LabException("Could not log in as " + clientConfig, e);
                }
                LabWaits.sleepMillis(500);
            }
        }
    }
}

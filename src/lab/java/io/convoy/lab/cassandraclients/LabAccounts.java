package io.convoy.lab.cassandraclients;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.auth.AuthenticationException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Pause;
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
    private static final Duration READY_LIMIT = Duration.ofMinutes(4);

    private LabAccounts() {}

    public static ClientRoute operator(List<String> contactPoints, String localDatacenter) {
        return new ClientRoute(contactPoints, localDatacenter, OPERATOR, PASSWORD);
    }

    public static ClientRoute application(List<String> contactPoints, String localDatacenter) {
        return new ClientRoute(contactPoints, localDatacenter, APPLICATION, PASSWORD);
    }

    /** Creates both roles in a new single-datacenter cluster, and waits until both can log in to every node. */
    public static void create(LabCluster cluster, String datacenter) {
        create(operator(cluster.addresses(), datacenter));
    }

    /** Creates both roles using the operator's connection settings, and waits until both can log in to every node. */
    public static void create(ClientRoute operator) {
        ClientRoute application = operator.as(APPLICATION, PASSWORD);
        makeFirst(operator, List.of(role(operator, true), role(application, false)));
        awaitEveryNode(operator);
        awaitEveryNode(application);
    }

    /** Creates both roles in a new cluster that has several datacenters of one node each. */
    public static void createInEach(Map<String, String> nodeByDatacenter) {
        ClientRoute first = application(
                List.copyOf(nodeByDatacenter.values()),
                nodeByDatacenter.keySet().iterator().next());
        ClientRoute operator = first.as(OPERATOR, PASSWORD);
        makeFirst(
                first,
                nodeByDatacenter.keySet().stream().collect(Collectors.toMap(datacenter -> datacenter, datacenter -> 1)),
                List.of(role(operator, true), role(first, false)));
        nodeByDatacenter.forEach((datacenter, node) -> {
            awaitEveryNode(operator(List.of(node), datacenter));
            awaitEveryNode(application(List.of(node), datacenter));
        });
    }

    /** Creates one superuser in a new single-datacenter cluster, and waits until it can log in to every node. */
    public static void createSuperuser(ClientRoute superuser) {
        makeFirst(superuser, List.of(role(superuser, true)));
        awaitEveryNode(superuser);
    }

    /**
     * Creates the application role in a cluster that already has the operator role, and waits until it can log in to
     * every node.
     */
    public static void createApplication(ClientRoute operator) {
        ClientRoute application = operator.as(APPLICATION, PASSWORD);
        try (CqlSession session = operator.connect(ClientRoute.SCHEMA_LIMIT)) {
            session.execute(role(application, false));
        }
        awaitEveryNode(application);
    }

    private static void makeFirst(ClientRoute route, List<String> roles) {
        makeFirst(
                route,
                Map.of(
                        route.localDatacenter(),
                        Math.min(3, route.contactPoints().size())),
                roles);
    }

    private static void makeFirst(ClientRoute route, Map<String, Integer> replicas, List<String> roles) {
        try (CqlSession session = firstLogin(route.as(DEFAULT_SUPERUSER, DEFAULT_SUPERUSER))) {
            session.execute("ALTER KEYSPACE system_auth WITH replication = "
                    + new KeyspaceLayout.NetworkTopology("system_auth", replicas).replication());
            // A node that has not yet seen the new replication would write roles to only one replica.
            await("schema that all nodes agree on", session::checkSchemaAgreement);
            await("reading of all replicas of the roles", () -> readRolesEverywhere(session));
            roles.forEach(session::execute);
        }
    }

    /**
     * Reads the roles at consistency level ALL, so that read repair copies them to every replica. The default role was
     * written while {@code system_auth} had one replica, so some nodes would otherwise not find it.
     */
    private static boolean readRolesEverywhere(CqlSession session) {
        try {
            session.execute(SimpleStatement.newInstance("SELECT * FROM system_auth.roles")
                    .setConsistencyLevel(DefaultConsistencyLevel.ALL));
            return true;
        } catch (DriverException e) {
            // The next attempt uses another coordinator.
            return false;
        }
    }

    /**
     * Waits until the driver, which keeps reconnecting by itself, has logged in to every node of its local datacenter.
     */
    private static void awaitEveryNode(ClientRoute route) {
        try (CqlSession session = route.connect(ClientRoute.SCHEMA_LIMIT)) {
            await("login to every node", () -> session.getMetadata().getNodes().values().stream()
                    .filter(node -> route.localDatacenter().equals(node.getDatacenter()))
                    .allMatch(node -> node.getOpenConnections() > 0));
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        if (!Pause.until(READY_LIMIT, condition)) {
            throw new LabException("There was no " + what + " within " + READY_LIMIT.toMinutes() + " min");
        }
    }

    static String role(ClientRoute login, boolean superuser) {
        return "CREATE ROLE IF NOT EXISTS \"%s\" WITH PASSWORD = '%s' AND LOGIN = true AND SUPERUSER = %s"
                .formatted(login.user(), login.password().replace("'", "''"), superuser);
    }

    /**
     * Retries the login until it succeeds, because Cassandra creates its default role some time after a new cluster
     * starts.
     */
    private static CqlSession firstLogin(ClientRoute route) {
        long deadline = System.nanoTime() + READY_LIMIT.toNanos();
        while (true) {
            try {
                return route.connect(ClientRoute.SCHEMA_LIMIT);
            } catch (AllNodesFailedException | AuthenticationException e) {
                if (System.nanoTime() > deadline) {
                    throw new LabException("Nobody can log in to " + route, e);
                }
                Pause.millis(500);
            }
        }
    }
}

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

/** The roles of a lab's cluster: an operator who may do everything, and an application that may not. */
public final class LabAccounts {

    public static final String OPERATOR = "operator";
    public static final String APPLICATION = "application";

    // A lab's servers listen on loopback only and hold nothing of value.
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

    /** Makes both roles in a new cluster, and returns when every node of its only datacenter lets both in. */
    public static void create(LabCluster cluster, String datacenter) {
        create(operator(cluster.addresses(), datacenter));
    }

    /** The same, on the way that the operator will take. */
    public static void create(ClientRoute operator) {
        ClientRoute application = operator.as(APPLICATION, PASSWORD);
        makeFirst(operator, List.of(role(operator, true), role(application, false)));
        awaitEveryNode(operator);
        awaitEveryNode(application);
    }

    /** The same in a cluster of several datacenters with one node each. */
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

    /** Makes one superuser in a new cluster of one datacenter, and returns when every node lets it in. */
    public static void createSuperuser(ClientRoute superuser) {
        makeFirst(superuser, List.of(role(superuser, true)));
        awaitEveryNode(superuser);
    }

    /** Makes the application's role in a cluster that has its operator already, and returns when every node lets it in. */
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
            // A node that has not heard of it yet would keep what it is told on one replica only.
            await("schema that all nodes agree on", session::checkSchemaAgreement);
            await("reading of all replicas of the roles", () -> readRolesEverywhere(session));
            roles.forEach(session::execute);
        }
    }

    /**
     * The default role was written when system_auth had one replica, so a node may or may not find it, and let it do anything. A
     * reading of all replicas writes to each what it lacks.
     */
    private static boolean readRolesEverywhere(CqlSession session) {
        try {
            session.execute(SimpleStatement.newInstance("SELECT * FROM system_auth.roles")
                    .setConsistencyLevel(DefaultConsistencyLevel.ALL));
            return true;
        } catch (DriverException e) {
            // The next one is asked of another node.
            return false;
        }
    }

    /** The driver keeps trying to log in to each node of its datacenter. */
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

    /** Cassandra makes its default role some time after a new cluster is up. */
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

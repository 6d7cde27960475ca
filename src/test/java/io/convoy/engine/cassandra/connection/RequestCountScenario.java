package io.convoy.engine.cassandra.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.engine.cassandra.model.ClientConsistencyUsage;
import io.convoy.engine.cassandra.model.CrossDatacenterLevel;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.model.RequestCounts;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sends requests of known kinds through one node, and checks how its metrics classify them. */
public final class RequestCountScenario {

    private static final KnownTools REAPER = new KnownTools(List.of(), List.of("reaper_db"));

    private final CassandraRig rig;
    private final String address;

    public RequestCountScenario(CassandraRig rig, String address) {
        this.rig = rig;
        this.address = address;
    }

    /**
     * Runs the scenario.
     *
     * @param replicas the number of nodes, because every node must be a replica of every row
     */
    public void run(int replicas) {
        for (String keyspace : List.of("reaper_db", "locks")) {
            rig.clusterConnections()
                    .cqlNode(address)
                    .executeSchemaChange("CREATE KEYSPACE " + keyspace
                            + " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': " + replicas + "}");
            rig.clusterConnections()
                    .cqlNode(address)
                    .executeSchemaChange("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY)");
        }

        assertThat(listUsedLevels(measureUsage(
                        () -> new TopologyObserver(rig.connections(), KnownTools.NONE).observe(rig.cluster()))))
                .as("Convoy's own reads")
                .isEmpty();

        ClientConsistencyUsage reaperUsage = measureUsage(() -> {
            execute(
                    "INSERT INTO reaper_db.t (id) VALUES (1) IF NOT EXISTS",
                    ConsistencyLevel.QUORUM,
                    ConsistencyLevel.SERIAL);
            execute("SELECT * FROM reaper_db.t WHERE id = 1", ConsistencyLevel.QUORUM, ConsistencyLevel.SERIAL);
        });
        assertThat(listUsedLevels(reaperUsage)).contains(CrossDatacenterLevel.SERIAL);
        assertThat(listUsedLevels(reaperUsage.excludingTools(REAPER))).isEmpty();
        assertThat(Stream.of(CrossDatacenterLevel.QUORUM, CrossDatacenterLevel.SERIAL, CrossDatacenterLevel.ALL))
                .noneMatch(reaperUsage.excludingTools(REAPER)::wasUsed);
        assertThat(reaperUsage.excludingTools(REAPER).transactionKeyspaces()).isEmpty();

        ClientConsistencyUsage lockUsage = measureUsage(() -> execute(
                "INSERT INTO locks.t (id) VALUES (1) IF NOT EXISTS",
                ConsistencyLevel.LOCAL_QUORUM,
                ConsistencyLevel.LOCAL_SERIAL));
        assertThat(listUsedLevels(lockUsage)).isEmpty();
        assertThat(lockUsage.excludingTools(REAPER).transactionKeyspaces()).containsExactly("locks");

        ClientConsistencyUsage quorumUsage = measureUsage(
                () -> execute("INSERT INTO locks.t (id) VALUES (2)", ConsistencyLevel.QUORUM, ConsistencyLevel.SERIAL));
        assertThat(listUsedLevels(quorumUsage.excludingTools(REAPER))).containsExactly(CrossDatacenterLevel.QUORUM);
    }

    private ClientConsistencyUsage measureUsage(Runnable requests) {
        Map<String, RequestCounts> countsBefore = readRequestCounts();
        requests.run();
        return ClientConsistencyUsage.between(countsBefore, readRequestCounts(), Duration.ofMinutes(1));
    }

    private Map<String, RequestCounts> readRequestCounts() {
        return Map.of(
                address,
                RequestMetrics.readCounts(
                        rig.clusterConnections().jmxNode(address),
                        rig.clusterConnections().capabilities(address)));
    }

    private void execute(String query, ConsistencyLevel level, ConsistencyLevel serial) {
        rig.clusterConnections()
                .cqlNode(address)
                .session()
                .execute(SimpleStatement.newInstance(query)
                        .setConsistencyLevel(level)
                        .setSerialConsistencyLevel(serial)
                        .setTimeout(Duration.ofMinutes(1)));
    }

    private static List<CrossDatacenterLevel> listUsedLevels(ClientConsistencyUsage clientUsage) {
        return Arrays.stream(CrossDatacenterLevel.values())
                .filter(level -> !clientUsage.requestsPerMinute(level).isEmpty())
                .toList();
    }
}

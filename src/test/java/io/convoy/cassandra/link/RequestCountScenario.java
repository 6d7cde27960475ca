package io.convoy.cassandra.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.convoy.cassandra.model.ClientConsistencyUsage;
import io.convoy.cassandra.model.CrossDatacenterLevel;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.model.RequestCounts;
import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.cassandra.ring.TopologyObserver;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Sends requests of known kinds through one node, and checks how its metrics classify them. */
public final class RequestCountScenario {

    private static final KnownTools REAPER = new KnownTools(List.of(), List.of("reaper_db"));

    private final MoveRig rig;
    private final String address;

    public RequestCountScenario(MoveRig rig, String address) {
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
            rig.link()
                    .cqlNode(address)
                    .executeSchemaChange("CREATE KEYSPACE " + keyspace
                            + " WITH replication = {'class': 'NetworkTopologyStrategy', 'dc_old': " + replicas + "}");
            rig.link().cqlNode(address).executeSchemaChange("CREATE TABLE " + keyspace + ".t (id int PRIMARY KEY)");
        }

        assertThat(levels(during(() -> new TopologyObserver(rig.links()).observe(rig.cluster()))))
                .as("Convoy's own reads")
                .isEmpty();

        ClientConsistencyUsage reaper = during(() -> {
            execute(
                    "INSERT INTO reaper_db.t (id) VALUES (1) IF NOT EXISTS",
                    ConsistencyLevel.QUORUM,
                    ConsistencyLevel.SERIAL);
            execute("SELECT * FROM reaper_db.t WHERE id = 1", ConsistencyLevel.QUORUM, ConsistencyLevel.SERIAL);
        });
        assertThat(levels(reaper)).contains(CrossDatacenterLevel.SERIAL);
        assertThat(levels(reaper.excludingTools(REAPER))).isEmpty();
        assertThat(Stream.of(CrossDatacenterLevel.QUORUM, CrossDatacenterLevel.SERIAL, CrossDatacenterLevel.ALL))
                .noneMatch(reaper.excludingTools(REAPER)::wasUsed);
        assertThat(reaper.excludingTools(REAPER).transactionKeyspaces()).isEmpty();

        ClientConsistencyUsage lock = during(() -> execute(
                "INSERT INTO locks.t (id) VALUES (1) IF NOT EXISTS",
                ConsistencyLevel.LOCAL_QUORUM,
                ConsistencyLevel.LOCAL_SERIAL));
        assertThat(levels(lock)).isEmpty();
        assertThat(lock.excludingTools(REAPER).transactionKeyspaces()).containsExactly("locks");

        ClientConsistencyUsage quorum = during(
                () -> execute("INSERT INTO locks.t (id) VALUES (2)", ConsistencyLevel.QUORUM, ConsistencyLevel.SERIAL));
        assertThat(levels(quorum.excludingTools(REAPER))).containsExactly(CrossDatacenterLevel.QUORUM);
    }

    private ClientConsistencyUsage during(Runnable requests) {
        Map<String, RequestCounts> before = read();
        requests.run();
        return ClientConsistencyUsage.between(before, read(), Duration.ofMinutes(1));
    }

    private Map<String, RequestCounts> read() {
        return Map.of(
                address,
                RequestMetrics.readCounts(
                        rig.link().jmxNode(address), new NodeLocalTables(rig.link().cqlNode(address))));
    }

    private void execute(String query, ConsistencyLevel level, ConsistencyLevel serial) {
        rig.link()
                .cqlNode(address)
                .session()
                .execute(SimpleStatement.newInstance(query)
                        .setConsistencyLevel(level)
                        .setSerialConsistencyLevel(serial)
                        .setTimeout(Duration.ofMinutes(1)));
    }

    private static List<CrossDatacenterLevel> levels(ClientConsistencyUsage habits) {
        return Arrays.stream(CrossDatacenterLevel.values())
                .filter(level -> !habits.requestsPerMinute(level).isEmpty())
                .toList();
    }
}

package io.convoy.engine.cassandra.simulation;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.servererrors.ReadFailureException;
import com.google.common.net.InetAddresses;
import io.convoy.Stubs;
import io.convoy.simulation.VirtualTime;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A prepared read of an application's table. It returns the sampled rows, and takes the time of all rows. */
final class RowQuery implements Stubs.Behavior {

    private static final Pattern TABLE = Pattern.compile("FROM \"(\\w+)\"\\.\"(\\w+)\"");
    private static final int PAGE_BYTES = 1 << 20;
    private static final int TOMBSTONE_FAILURE_THRESHOLD = 100_000;
    private static final int READ_TOO_MANY_TOMBSTONES = 1;

    public interface Statement extends BoundStatement {
        AsyncResultSet executeOn(Object coordinator);
    }

    final Statement statement = Stubs.create(Statement.class, this);

    private final SimulatedCluster cluster;
    private final String text;
    private final long[] values = new long[2];
    private String level = "";

    RowQuery(SimulatedCluster cluster, String text) {
        this.cluster = cluster;
        this.text = text;
    }

    @Override
    public Object answer(String method, Object[] arguments) {
        switch (method) {
            case "executeOn" -> {
                return execute((Server) arguments[0]);
            }
            case "setLong" -> values[(Integer) arguments[0]] = (Long) arguments[1];
            case "setBytesUnsafe" -> values[(Integer) arguments[0]] = ((ByteBuffer) arguments[1]).getLong(0);
            case "setConsistencyLevel" -> level = arguments[0].toString();
            default -> {}
        }
        return statement;
    }

    private AsyncResultSet execute(Server coordinator) {
        MatchResult name = TABLE.matcher(text).results().findFirst().orElseThrow();
        ServerRing.Table table = cluster.ring.listTables(name.group(1)).stream()
                .filter(candidate -> candidate.name().equals(name.group(2)))
                .findFirst()
                .orElseThrow(() -> new DriverTimeoutException("The table does not exist"));
        Span span = text.contains("<= ?") ? new Span(values[0], values[1]) : new Span(values[0] - 1, values[0]);
        boolean isEmpty = span.left() == span.right();
        // Convoy reads both datacenters at once, so each takes half of the time here.
        VirtualTime.spend(ClusterShape.ROUND_TRIP
                .dividedBy(2)
                .multipliedBy(
                        isEmpty || text.contains(" LIMIT ")
                                ? 1
                                : 1 + (long) (span.share() * table.bytes() / PAGE_BYTES)));
        cluster.wasRead = true;
        if (cluster.rows
                        .listIn(table.keyspace(), span)
                        .filter(row -> !isEmpty && row.table.equals(table))
                        .mapToInt(row -> row.tombstones)
                        .sum()
                > TOMBSTONE_FAILURE_THRESHOLD) {
            throw new ReadFailureException(
                    null,
                    ConsistencyLevel.LOCAL_QUORUM,
                    0,
                    2,
                    1,
                    false,
                    Map.of(InetAddresses.forString(coordinator.address), READ_TOO_MANY_TOMBSTONES));
        }
        List<Row> rows = cluster.rows
                .listIn(table.keyspace(), span)
                .filter(row -> !isEmpty && row.table.equals(table))
                .flatMap(row -> Stream.of(cluster.rows.read(row, chooseReplicas(coordinator, row)))
                        .filter(Cell::isValue)
                        .map(cell -> toRow(row.token, cell)))
                .toList();
        return Stubs.create(AsyncResultSet.class, (method, arguments) -> switch (method) {
            case "remaining" -> rows.size();
            case "hasMorePages" -> false;
            case "currentPage" -> rows;
            case "one" -> rows.isEmpty() ? null : rows.get(0);
            default -> Stubs.create(ExecutionInfo.class, (responseSize, none) -> 200 * rows.size());
        });
    }

    private List<Server> chooseReplicas(Server coordinator, SampleRow row) {
        List<Server> replicas = level.equals("ALL")
                ? cluster.ring.listReplicas(row.table.keyspace(), row.token)
                : cluster.ring.listReplicas(row, coordinator.datacenter);
        int required =
                switch (level) {
                    case "ALL" -> replicas.size();
                    case "LOCAL_ONE" -> 1;
                    case "LOCAL_QUORUM" -> cluster.ring.quorumOf(row, coordinator.datacenter);
                    default -> throw new AssertionError("The simulation has no consistency level " + level);
                };
        List<Server> chosen = replicas.stream()
                .filter(replica -> cluster.ring.canReach(coordinator, replica))
                .sorted(Comparator.comparing(replica -> !replica.equals(coordinator)))
                .limit(required)
                .toList();
        if (chosen.size() < required) {
            throw new DriverTimeoutException("Cannot achieve consistency level " + level);
        }
        return chosen;
    }

    /** The columns are the token, the key, the value, its write time and its TTL. */
    private static Row toRow(long token, Cell cell) {
        long[] columns = {token, token, cell.timestamp(), cell.timestamp()};
        return Stubs.create(Row.class, (method, arguments) -> {
            if (!(arguments[0] instanceof Integer index)) {
                return 1;
            }
            return index < columns.length ? ByteBuffer.allocate(Long.BYTES).putLong(0, columns[index]) : null;
        });
    }
}

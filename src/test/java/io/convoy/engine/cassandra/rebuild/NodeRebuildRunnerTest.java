package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.engine.cassandra.connection.ScriptedNode;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.streams.RebuildCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeRebuildRunnerTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final RebuildCall CALL =
            new RebuildCall("10.0.0.7", "orders", Map.of("s1", List.of(new TokenRange("0", "10"))));

    private static final Map<String, Object> RECORDED =
            Map.of("keyspace_name", "orders", "full_ranges", Set.of(range(0, 10)), "transient_ranges", Set.of());

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean silent = new AtomicBoolean();

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    /** It may stream for hours: forgotten, all of it would be streamed again. */
    @Test
    void aCallIsRecordedEvenIfTheNodeStopsRespondingRightAfterIt() {
        NodeRebuildRunner.NodeRebuildReport report = advance();

        assertThat(report.openCall()).map(OpenRebuildCall::call).contains(CALL);
        assertThatThrownBy(this::advance).isInstanceOf(UnreachableException.class);
    }

    /** Convoy may die before the result of this poll is stored. */
    @Test
    void theProgressOfALongCallIsStoredBeforeTheNodeForgetsIt() {
        List<String> queries = new ArrayList<>();
        Function<String, List<Map<String, Object>>> tables = query -> {
            queries.add(query);
            return List.of(query.contains("streaming") ? success() : RECORDED);
        };
        ScriptedNode node = new ScriptedNode(tables, threads);
        OpenRebuildCall open = new OpenRebuildCall(CALL, NOON.minusSeconds(7_200), 0, NOON);

        NodeRebuildRunner.NodeRebuildReport report = new NodeRebuildRunner(
                        node.jmx(), node.localTables(), "dc_old", new RebuildCallTracker(), (call, completed) -> {})
                .advance(Optional.of(open), () -> Optional.of(CALL), NOON, Duration.ofSeconds(3));

        assertThat(report.completedCalls()).containsExactly(CALL);
        assertThat(report.openCall()).isEmpty();
        assertThat(queries).noneMatch(query -> query.startsWith("DELETE"));
    }

    private static Map<String, Object> success() {
        Map<String, Object> stream = new HashMap<>();
        stream.put("id", new UUID(0, 1));
        stream.put("follower", false);
        stream.put("operation", "Rebuild");
        stream.put("peers", List.of("/s1:7000"));
        stream.put("status", "success");
        stream.put("status_init_timestamp", NOON.minusSeconds(7_199));
        List.of("bytes_received", "bytes_to_receive", "bytes_sent", "bytes_to_send")
                .forEach(column -> stream.put(column, 1L));
        return stream;
    }

    private static ByteBuffer range(long left, long right) {
        ByteBuffer blob = ByteBuffer.allocate(28);
        return blob.putInt(0).putInt(8).putLong(left).putInt(8).putLong(right).flip();
    }

    private NodeRebuildRunner.NodeRebuildReport advance() {
        ScriptedNode node = new ScriptedNode(this::table, threads);
        return new NodeRebuildRunner(
                        node.jmx(), node.localTables(), "dc_old", new RebuildCallTracker(), (call, completed) -> {})
                .advance(Optional.empty(), () -> Optional.of(CALL), NOON, Duration.ofSeconds(3));
    }

    private List<Map<String, Object>> table(String query) {
        if (silent.get()) {
            throw new UnreachableException("silent");
        }
        if (!query.contains("now()")) {
            return List.of();
        }
        silent.set(true);
        return List.of(Map.of("now", NOON));
    }
}

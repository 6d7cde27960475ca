package io.convoy.engine.cassandra.simulation;

import static io.convoy.engine.cassandra.simulation.ConnectionContract.KEYSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.baseline.NodeHintCounts;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.model.TokenRange;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * What a node loses in a fault, on real servers and in the simulation alike. The datacenters {@code old} and {@code new} have
 * one node each, and both replicate the empty table {@code contract.t}.
 */
abstract class FaultContract {

    static final String OLD_NODE = "127.11.58.1";
    static final String NEW_NODE = "127.11.59.1";

    private static final int SYNCED_ROW = 1;
    private static final int UNSYNCED_ROW = 2;
    private static final int HINTED_ROW = 3;
    private static final TokenRange REBUILT_RANGE = new TokenRange("0", "1000");

    abstract ClusterConnections connections();

    /** Writes a row through the new node, and waits for the replicas that are up. */
    abstract void write(int id);

    abstract Set<Integer> readRowsOn(String address);

    abstract void cutPowerOfOldNode();

    /** Starts the old node, but destroys the new one before it has delivered a hint, and replaces it at its address. */
    abstract void startOldNodeAndReplaceNewNode();

    abstract void await(BooleanSupplier condition);

    abstract void letPass(Duration time);

    final void verify() {
        write(SYNCED_ROW);
        // The source flushes its tables for the stream.
        await(
                connections().storageService(NEW_NODE).startRebuild("old", KEYSPACE, List.of(REBUILT_RANGE), OLD_NODE)
                        ::isDone);
        assertThat(connections().capabilities(NEW_NODE).readAvailableRanges(KEYSPACE))
                .contains(REBUILT_RANGE);
        String hostId = connections().storageService(NEW_NODE).hostId();

        long hints = countHintsOfNewNode();
        long oldStorage = readStorageId(OLD_NODE);
        long newStorage = readStorageId(NEW_NODE);
        write(UNSYNCED_ROW);
        assertThat(readRowsOn(OLD_NODE)).contains(UNSYNCED_ROW);
        cutPowerOfOldNode();
        assertThat(countHintsOfNewNode())
                .as("an acknowledged write leaves no hint")
                .isEqualTo(hints);

        write(HINTED_ROW);
        await(() -> countHintsOfNewNode() > hints);
        await(() -> !connections().storageService(NEW_NODE).liveNodes().contains(OLD_NODE));
        startOldNodeAndReplaceNewNode();
        // A hint takes at most 10 s each to be flushed, closed and sent.
        letPass(Duration.ofSeconds(35));

        assertThat(readRowsOn(OLD_NODE))
                .as("the unsynced write and the hint are lost")
                .containsExactly(SYNCED_ROW);
        assertThat(readRowsOn(NEW_NODE))
                .as("a replacement has only what its source has")
                .containsExactly(SYNCED_ROW);
        assertThat(connections().storageService(NEW_NODE).hostId()).isEqualTo(hostId);
        assertThat(readStorageId(OLD_NODE)).as("a restart keeps the storage").isEqualTo(oldStorage);
        assertThat(readStorageId(NEW_NODE)).as("a replacement does not").isNotEqualTo(newStorage);
        assertThat(connections().capabilities(NEW_NODE).readAvailableRanges(KEYSPACE))
                .doesNotContain(REBUILT_RANGE);
        assertThat(countHintsOfNewNode()).as("no counter shows the loss").isZero();
    }

    private long readStorageId(String address) {
        return NodeHintCounts.readStorageId(connections().cqlNode(address)).orElseThrow();
    }

    private long countHintsOfNewNode() {
        return (Long) connections()
                .jmxNode(NEW_NODE)
                .call(beans -> beans.getAttribute(
                        StorageService.toObjectName("org.apache.cassandra.metrics:type=Storage,name=TotalHints"),
                        "Count"));
    }
}

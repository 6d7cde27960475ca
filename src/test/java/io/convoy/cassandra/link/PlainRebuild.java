package io.convoy.cassandra.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.cassandra.preflight.MoveRig;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.servers.CassandraJmxOperations;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/** Does what {@code nodetool rebuild} does: it streams each range from one source and does not freeze the schema. */
public record PlainRebuild(MoveRig rig, String keyspace) {

    /** Rebuilds one node from the replicas in its own rack, and waits for the end. */
    public void run(String address) {
        new CassandraJmxOperations(address)
                .withStaticReplicaOrder(() -> rig.link().jmxNode(address).call(this::call));
    }

    /** Starts a rebuild on one node, and returns while the node is streaming. */
    public Future<Optional<String>> begin(String address) {
        return new CassandraJmxOperations(address).withStaticReplicaOrder(() -> awaitStreaming(address));
    }

    private Future<Optional<String>> awaitStreaming(String address) {
        Future<Optional<String>> end = rig.link().jmxNode(address).startOperation(this::call);
        RebuildStreams streams = new RebuildStreams(rig, address);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> end.isDone() || streams.running().isPresent());
        assertThat(end)
                .as(() -> "a rebuild that streams; it ended with " + ended(end))
                .isNotDone();
        return end;
    }

    private Object call(MBeanServerConnection beans) throws IOException, JMException {
        return beans.invoke(
                new ObjectName("org.apache.cassandra.db:type=StorageService"),
                "rebuild",
                new Object[] {TestLab.SOURCE.datacenter(), keyspace, null, null},
                Collections.nCopies(4, String.class.getName()).toArray(String[]::new));
    }

    private static String ended(Future<Optional<String>> end) {
        try {
            return end.get().orElse("success");
        } catch (InterruptedException | ExecutionException e) {
            return e.toString();
        }
    }
}

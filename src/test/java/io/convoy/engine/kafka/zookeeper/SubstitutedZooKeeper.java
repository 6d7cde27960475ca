package io.convoy.engine.kafka.zookeeper;

import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.inventory.model.Endpoint;
import io.convoy.simulation.Timeline;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooKeeper;

/** Receives the calls with which Convoy connects to ZooKeeper, in the classes that {@code OnVirtualTime} loads. */
public final class SubstitutedZooKeeper {

    /** The simulated servers. */
    public interface Servers {
        String answerCommand(String host, String command) throws IOException;

        Optional<ZooKeeper> openSession(String host);
    }

    private SubstitutedZooKeeper() {}

    public static void install(Servers simulated) {
        Timeline.current().putLocal(Servers.class, simulated);
    }

    static Socket openSocket(ZooKeeperAccess access, Endpoint server, Duration timeout) {
        ByteArrayOutputStream command = new ByteArrayOutputStream();
        return new Socket() {
            @Override
            public OutputStream getOutputStream() {
                return command;
            }

            @Override
            public InputStream getInputStream() throws IOException {
                return new ByteArrayInputStream(Timeline.current()
                        .findLocal(Servers.class)
                        .orElseThrow()
                        .answerCommand(server.host(), command.toString(StandardCharsets.US_ASCII))
                        .getBytes(StandardCharsets.US_ASCII));
            }
        };
    }

    static ZooKeeper connect(
            ZooKeeperAccess access, List<Endpoint> endpoints, ZooKeeperSession.ClientFactory<?> factory) {
        return endpoints.stream()
                .flatMap(endpoint ->
                        Timeline.current().findLocal(Servers.class).orElseThrow().openSession(endpoint.host()).stream())
                .findFirst()
                .orElseThrow(() -> new UnreachableKafkaException(
                        "ZooKeeper at " + endpoints + " does not serve clients at the moment"));
    }

    /** The simulated servers have no ACLs, so no secret is read. */
    static void logIn(ZooKeeperAccess access, ZooKeeper client, List<Endpoint> endpoints) {}
}

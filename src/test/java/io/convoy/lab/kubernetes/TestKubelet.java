package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.inventory.keys.TestStores;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.PfxOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A minimal kubelet that registers as the node "lab" with an API server. Its only function is to forward ports to pods
 * over WebSocket.
 */
public final class TestKubelet implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1";
    private static final byte DATA = 0;
    private static final byte ERRORS = 1;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient pods = vertx.createNetClient();
    private final AtomicInteger open = new AtomicInteger();
    private final LabKubernetesClient api;

    public TestKubelet(LabKubernetesCluster cluster) {
        api = cluster.api();
        TestStores keys = new TestStores(Path.of("target", "kubelet")).make("kubelet", List.of(ADDRESS));
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(
                        new PfxOptions().setPath(keys.path("kubelet")).setPassword(TestStores.PASSWORD))
                .addWebSocketSubProtocol("v4.channel.k8s.io");
        int port = vertx.createHttpServer(options)
                .webSocketHandler(this::forward)
                .listen(0, ADDRESS)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.withObject("/metadata").put("name", "lab");
        node.withObject("/status/daemonEndpoints/kubeletEndpoint").put("Port", port);
        node.withArray("/status/addresses")
                .addObject()
                .put("type", "InternalIP")
                .put("address", ADDRESS);
        api.create("api/v1/nodes", node);
    }

    /** Returns the number of connections that are being forwarded. */
    public int open() {
        return open.get();
    }

    /**
     * Forwards one connection. Each message begins with its channel number, and the first message of each channel
     * carries the port.
     */
    private void forward(ServerWebSocket call) {
        String[] path = call.path().split("/", -1);
        int port = Integer.parseInt(call.query().replaceAll("\\D", ""));
        call.pause();
        vertx.executeBlocking(() -> api.get(LabResourceKind.POD.objectPath(path[2], path[3]))
                        .orElseThrow()
                        .at("/status/podIP")
                        .asText())
                .compose(address -> pods.connect(port, address))
                .onFailure(refused -> call.close())
                .onSuccess(pod -> {
                    open.incrementAndGet();
                    call.writeBinaryMessage(Buffer.buffer().appendByte(DATA).appendUnsignedShortLE(port));
                    call.writeBinaryMessage(Buffer.buffer().appendByte(ERRORS).appendUnsignedShortLE(port));
                    pod.handler(bytes -> call.writeBinaryMessage(
                            Buffer.buffer().appendByte(DATA).appendBuffer(bytes)));
                    pod.closeHandler(end -> {
                        open.decrementAndGet();
                        call.close();
                    });
                    call.binaryMessageHandler(message -> pod.write(message.slice(1, message.length())));
                    call.closeHandler(end -> pod.close());
                    call.resume();
                });
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}

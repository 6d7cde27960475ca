package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.inventory.tls.TestStores;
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
 * A minimal kubelet that registers for every node of an API server. Its only function is to forward ports to pods
 * over WebSocket.
 */
public final class TestKubelet implements AutoCloseable {

    private static final String ADDRESS = "127.0.0.1";
    private static final byte DATA_CHANNEL = 0;
    private static final byte ERROR_CHANNEL = 1;

    private final Vertx vertx = Vertx.vertx();
    private final NetClient podClient = vertx.createNetClient();
    private final AtomicInteger openConnections = new AtomicInteger();
    private final LabKubernetesClient api;

    public TestKubelet(LabKubernetesCluster cluster) {
        api = cluster.api();
        TestStores keyStores =
                new TestStores(Path.of("target", "kubelet")).createSelfSigned("kubelet", List.of(ADDRESS));
        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(
                        new PfxOptions().setPath(keyStores.path("kubelet")).setPassword(TestStores.PASSWORD))
                .addWebSocketSubProtocol("v4.channel.k8s.io");
        int port = vertx.createHttpServer(options)
                .webSocketHandler(this::forwardToPod)
                .listen(0, ADDRESS)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
        ObjectNode node = JsonNodeFactory.instance.objectNode();

        node.withObject("/status/daemonEndpoints/kubeletEndpoint").put("Port", port);
        node.withArray("/status/addresses")
                .addObject()
                .put("type", "InternalIP")
                .put("address", ADDRESS);
        api.list(LabResourceKind.NODE.collectionPath())
                .forEach(existing -> api.mergePatch(
                        LabResourceKind.NODE.clusterScopedPath(new KubernetesObject(existing).name()) + "/status",
                        node));
    }

    /** Returns the number of connections that are being forwarded. */
    public int openConnections() {
        return openConnections.get();
    }

    /**
     * Forwards one connection. Each message begins with its channel number, and the first message of each channel
     * carries the port.
     */
    private void forwardToPod(ServerWebSocket webSocket) {
        String[] path = webSocket.path().split("/", -1);
        int port = Integer.parseInt(webSocket.query().replaceAll("\\D", ""));
        webSocket.pause();
        vertx.executeBlocking(() -> api.get(LabResourceKind.POD.objectPath(path[2], path[3]))
                        .orElseThrow()
                        .at("/status/podIP")
                        .asText())
                .compose(address -> podClient.connect(port, address))
                .onFailure(failure -> webSocket.close())
                .onSuccess(pod -> {
                    openConnections.incrementAndGet();
                    webSocket.writeBinaryMessage(
                            Buffer.buffer().appendByte(DATA_CHANNEL).appendUnsignedShortLE(port));
                    webSocket.writeBinaryMessage(
                            Buffer.buffer().appendByte(ERROR_CHANNEL).appendUnsignedShortLE(port));
                    pod.handler(bytes -> webSocket.writeBinaryMessage(
                            Buffer.buffer().appendByte(DATA_CHANNEL).appendBuffer(bytes)));
                    pod.closeHandler(ignored -> {
                        openConnections.decrementAndGet();
                        webSocket.close();
                    });
                    webSocket.binaryMessageHandler(message -> pod.write(message.slice(1, message.length())));
                    webSocket.closeHandler(ignored -> pod.close());
                    webSocket.resume();
                });
    }

    @Override
    public void close() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}

package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.files.NodeDescription;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Optional;
import org.apache.hc.core5.ssl.SSLContexts;

/** Checks the state of a ZooKeeper server in the lab with the {@code srvr} command, which is enabled by default. */
record LabZooKeeperProbe(Endpoint endpoint, Map<String, String> settings) implements ServerProbe {

    private static final int TIMEOUT_MILLIS = 2_000;

    static LabZooKeeperProbe of(NodeDescription node) {
        return new LabZooKeeperProbe(
                new Endpoint(node.address(), ZooKeeperServerKind.clientPortOf(node.settings())), node.settings());
    }

    @Override
    public boolean isReady() {
        return sendSrvrCommand().contains("Mode: ");
    }

    @Override
    public Optional<String> describeStartup() {
        return LoopbackAddresses.describeIfNotListening(endpoint);
    }

    private String sendSrvrCommand() {
        try (Socket socket = createSocket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }

    /** Creates an unconnected socket. For TLS it uses the server's own key, which all lab nodes present and trust. */
    private Socket createSocket() throws IOException {
        if (!settings.containsKey(ZooKeeperServerKind.SECURE_PORT_KEY)) {
            return new Socket();
        }
        File file = new File(readSetting("ssl.keyStore.location"));
        char[] password = readSetting("ssl.keyStore.password").toCharArray();
        try {
            return SSLContexts.custom()
                    .loadKeyMaterial(file, password, password)
                    .loadTrustMaterial(file, password)
                    .build()
                    .getSocketFactory()
                    .createSocket();
        } catch (GeneralSecurityException e) {
            throw new LabException(file + " cannot be used", e);
        }
    }

    private String readSetting(String key) {
        return LabKafkaConfig.resolveSecrets(settings.getOrDefault(key, ""));
    }
}

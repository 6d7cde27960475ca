package io.convoy.lab.servers;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LoopbackAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Checks the state of a ZooKeeper server in the lab with the {@code srvr} command, which is enabled by default. */
record LabZooKeeperProbe(Endpoint endpoint) implements ServerProbe {

    private static final int TIMEOUT_MILLIS = 2_000;

    @Override
    public boolean isReady() {
        return sendSrvrCommand().contains("Mode: ");
    }

    @Override
    public Optional<String> describeStartup() {
        return LoopbackAddresses.describeIfNotListening(endpoint);
    }

    private String sendSrvrCommand() {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }
}

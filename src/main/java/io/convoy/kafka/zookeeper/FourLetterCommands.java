package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.client.UnreachableKafkaException;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.ServerState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Queries a ZooKeeper server with its four-letter commands. Every server answers {@code srvr}; {@code conf}, {@code
 * cons} and {@code mntr} must be in its whitelist.
 */
final class FourLetterCommands {

    private static final int LIMIT_MILLIS = 3_000;

    /**
     * Matches a line of {@code cons} that has a session. Lines without one are connections that send four-letter
     * commands.
     */
    private static final Pattern SESSION = Pattern.compile("(?m)^ /(\\S+):\\d+\\[\\d+]\\(.*sid=0x");

    private FourLetterCommands() {}

    static ServerState state(Endpoint server) {
        try {
            return ServerState.parse(server, ask(server, "srvr"));
        } catch (IOException e) {
            return ServerState.silent(server);
        }
    }

    /**
     * Reads the ensemble membership with which the server runs. It has no servers if the server does not answer {@code
     * conf}.
     */
    static EnsembleConfig membership(Endpoint server) {
        try {
            return EnsembleConfig.parse(ask(server, "conf"));
        } catch (IOException e) {
            return EnsembleConfig.parse("");
        }
    }

    /**
     * Reads the server's counters, for example {@code zk_synced_observers}; empty if it does not answer {@code mntr}.
     */
    static Map<String, String> counters(Endpoint server) {
        try {
            return ServerState.values(ask(server, "mntr"), "\t");
        } catch (IOException e) {
            return Map.of();
        }
    }

    /**
     * Reads the server's effective settings, for example {@code tickTime}; empty if it does not answer {@code conf}.
     */
    static Map<String, String> settings(Endpoint server) {
        try {
            return ServerState.values(ask(server, "conf"), "=");
        } catch (IOException e) {
            return Map.of();
        }
    }

    /** Reads the server's id; empty if it does not answer {@code conf}. */
    static OptionalInt number(Endpoint server) {
        String id = settings(server).get("serverId");
        return id == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(id));
    }

    /**
     * Reads the addresses of the clients that have a session on the server. Returns empty, meaning unknown, if it does
     * not answer {@code cons}.
     */
    static Optional<Set<String>> clients(Endpoint server) {
        try {
            return parseClients(ask(server, "cons"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Parses the response to {@code cons}. A valid response lists at least the requesting connection, whereas a
     * rejection is a sentence.
     */
    static Optional<Set<String>> parseClients(String answer) {
        return answer.startsWith(" /")
                ? Optional.of(SESSION.matcher(answer)
                        .results()
                        .map(session -> session.group(1))
                        .collect(Collectors.toCollection(TreeSet::new)))
                : Optional.empty();
    }

    /** Returns those of the given commands that the server's whitelist allows. */
    static List<String> allowed(Endpoint server, List<String> commands) {
        return commands.stream().filter(command -> isAllowed(server, command)).toList();
    }

    private static boolean isAllowed(Endpoint server, String command) {
        try {
            return !ask(server, command).contains("not in the whitelist");
        } catch (IOException e) {
            throw new UnreachableKafkaException(
                    "ZooKeeper at " + server + " does not answer the command " + command, e);
        }
    }

    private static String ask(Endpoint server, String word) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), LIMIT_MILLIS);
            socket.setSoTimeout(LIMIT_MILLIS);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}

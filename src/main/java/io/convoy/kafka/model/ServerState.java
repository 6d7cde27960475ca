package io.convoy.kafka.model;

import io.convoy.inventory.model.Endpoint;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state that one ZooKeeper server reports.
 *
 * @param version the ZooKeeper version, for example {@code 3.8.4}; empty while the server does not serve requests
 */
public record ServerState(Endpoint endpoint, Condition condition, Optional<String> version) {

    /** The role of a server in its ensemble, or the reason why it has none. */
    public enum Condition {
        /** The server does not respond. */
        SILENT,
        /** The server responds but does not serve requests, because it has no leader. */
        LOOKING,
        OBSERVER,
        FOLLOWER,
        LEADER,
        /** The server runs alone with a configuration that lists no servers, so no other server can join it. */
        STANDALONE
    }

    public static ServerState silent(Endpoint endpoint) {
        return new ServerState(endpoint, Condition.SILENT, Optional.empty());
    }

    /** Parses a server's response to the four-letter command {@code srvr}. */
    public static ServerState parse(Endpoint endpoint, String srvr) {
        Map<String, String> lines = values(srvr, ": ");
        return new ServerState(
                endpoint,
                Optional.ofNullable(lines.get("Mode"))
                        .map(ServerState::condition)
                        .orElse(Condition.LOOKING),
                Optional.ofNullable(lines.get("Zookeeper version")).map(text -> text.split("-", 2)[0]));
    }

    private static Condition condition(String mode) {
        return switch (mode) {
            case "leader" -> Condition.LEADER;
            case "follower" -> Condition.FOLLOWER;
            case "observer" -> Condition.OBSERVER;
            default -> Condition.STANDALONE;
        };
    }

    /** Parses one key and one value from each line, and skips lines without the separator. */
    public static Map<String, String> values(String answer, String between) {
        return Arrays.stream(answer.split("\\R"))
                .map(line -> line.split(between, 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1].strip(), (one, other) -> one));
    }

    public boolean is(Condition wished) {
        return condition == wished;
    }

    public boolean votes() {
        return is(Condition.LEADER) || is(Condition.FOLLOWER);
    }
}

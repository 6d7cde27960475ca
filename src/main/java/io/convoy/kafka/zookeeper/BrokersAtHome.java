package io.convoy.kafka.zookeeper;

import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that all running brokers of a cluster use only the new ZooKeeper servers.
 *
 * @param brokers the ids of all brokers that may be running
 * @param connectString their expected {@code zookeeper.connect}
 */
record BrokersAtHome(List<Integer> brokers, String connect) {

    private static final String CONNECT = "zookeeper.connect";

    BrokersAtHome {
        brokers = List.copyOf(brokers);
    }

    /** Returns the reason why the new servers cannot be separated from the old ones yet; empty if they can. */
    Optional<String> objection(LiveCluster live) {
        List<Integer> strangers = live.brokers().ids().stream()
                .filter(id -> !brokers.contains(id))
                .toList();
        if (!strangers.isEmpty()) {
            return Optional.of(
                    "Brokers " + strangers + " are running and would stay with the other ensemble. Stop them first");
        }
        List<Integer> elsewhere =
                brokers.stream().filter(id -> !isAtHome(live, id)).toList();
        return elsewhere.isEmpty()
                ? Optional.empty()
                : Optional.of("Brokers " + elsewhere + " have another " + CONNECT + " than " + connect
                        + ": they would see two different clusters. Correct this setting and restart them");
    }

    private boolean isAtHome(LiveCluster live, int broker) {
        return Optional.ofNullable(
                        live.brokerFile(new BrokerId(broker)).settings().get(CONNECT))
                .filter(said -> servers(said).equals(servers(connect)))
                .isPresent();
    }

    private static Set<String> servers(String connect) {
        return Arrays.stream(connect.split("[,/]")).collect(Collectors.toSet());
    }
}

package io.convoy.kafka.model;

import io.convoy.inventory.model.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A ZooKeeper ensemble as it was seen.
 *
 * @param states of those of its servers that the inventory names
 * @param settings a server's answer to {@code conf}; empty where none allows that command
 * @param registrations what each server that serves requests holds under the cluster's chroot
 */
public record EnsembleView(
        EnsembleConfig config,
        List<ServerState> states,
        Map<String, String> settings,
        List<Registration> registrations) {

    /**
     * The Kafka cluster that one server knows under a chroot.
     *
     * @param brokers ids of the brokers that have a session with the server's ensemble
     */
    public record Registration(Endpoint server, Optional<String> clusterId, Set<Integer> brokers) {
        public Registration {
            brokers = Set.copyOf(brokers);
        }
    }

    public EnsembleView {
        states = List.copyOf(states);
        settings = Map.copyOf(settings);
        registrations = List.copyOf(registrations);
    }

    /** A view of the members only. */
    public EnsembleView(EnsembleConfig config, List<ServerState> states) {
        this(config, states, Map.of(), List.of());
    }

    public Optional<String> version() {
        return states.stream().flatMap(state -> state.version().stream()).findFirst();
    }

    /** Servers that have no vote at this moment, for whatever reason. */
    public List<ServerState> ill() {
        return states.stream().filter(state -> !state.votes()).toList();
    }
}

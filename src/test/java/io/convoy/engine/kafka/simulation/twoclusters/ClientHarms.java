package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.simulation.search.Harm;
import java.util.stream.Stream;

/** Judges whether one application can work. */
record ClientHarms(Estate estate, Client client) {

    Stream<Harm> list() {
        Stream.Builder<Harm> harms = Stream.builder();
        if ((!client.reads.isEmpty() && client.readsFrom.isEmpty())
                || !client.writesTo.keySet().containsAll(client.writes)) {
            harms.add(Harm.toClients(client + " is stopped"));
        }
        Stream.concat(client.readsFrom.stream(), client.writesTo.values().stream())
                .filter(cluster -> !cluster.isAvailable() && !cluster.isRetired())
                .forEach(cluster -> harms.add(Harm.toServers(cluster + " is down")));
        if (client.readsFrom.contains(estate.destination) && estate.worker.isStalled()) {
            harms.add(Harm.toClients("moved consumers get no new records"));
        }
        return harms.build();
    }
}

package io.convoy.engine.kafka.simulation;

import io.convoy.migration.provision.PortProbe;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The machines that exist, and the link between the old and the new site. */
final class Network {

    final Map<String, Machine> machines = new LinkedHashMap<>();

    /** When the provisioner will have created or deleted the machine at each address. */
    final Map<String, Instant> pendingOrders = new HashMap<>();

    /** The number of overlapping faults that cut the link. Convoy and the clients still reach both sites. */
    int linkFailures;

    boolean areConnected(Machine first, Machine second) {
        return first.isResponding() && second.isResponding() && (linkFailures == 0 || first.isNew == second.isNew);
    }

    /** Lists those of the voters' machines that reach a majority of a quorum with this many votes. */
    List<Machine> listElectable(List<Machine> voters, int votes) {
        return voters.stream()
                .filter(candidate -> 2
                                * voters.stream()
                                        .filter(voter -> areConnected(candidate, voter))
                                        .count()
                        > votes)
                .toList();
    }

    PortProbe.PortState probe(String address) {
        Machine machine = machines.get(address);
        if (machine == null || !machine.isReachable()) {
            return PortProbe.PortState.NO_ANSWER;
        }
        return machine.isEnabled ? PortProbe.PortState.OPEN : PortProbe.PortState.REFUSED;
    }
}

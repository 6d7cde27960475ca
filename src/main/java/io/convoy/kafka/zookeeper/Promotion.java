package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.Objection;
import io.convoy.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * States whether a ZooKeeper ensemble's votes can be transferred to the new servers, so that it remains one ensemble.
 * If they cannot, the new servers are forked off instead.
 *
 * @param oldVoters the current voters; empty if the inventory alone rules out the transfer
 * @param blockers the reasons against the transfer
 */
public record Promotion(List<PlannedServer> leaving, List<Objection> objections) {

    public Promotion {
        leaving = List.copyOf(leaving);
        objections = List.copyOf(objections);
    }

    /**
     * The membership of an ensemble, as its servers report it.
     *
     * @param unresponsiveServers the inventory's servers that do not answer both {@code conf} and {@code cons}
     * @param servers the other servers, by id
     * @param configs the configurations with which those servers run
     * @param externalPaths the paths of znodes that belong to other applications
     */
    record Seen(
            List<Endpoint> silent,
            SortedMap<Integer, Endpoint> servers,
            List<EnsembleConfig> configs,
            List<String> foreign) {

        /** Returns the ids of the ensemble's members that the inventory does not name. */
        Set<Integer> unnamed() {
            Set<Integer> unnamed = new TreeSet<>();
            configs.forEach(config -> unnamed.addAll(config.servers().keySet()));
            unnamed.removeAll(servers.keySet());
            return unnamed;
        }

        /**
         * Returns whether all servers report the same configuration version. An elected leader sends its version to all
         * servers, but only those with reconfiguration enabled adopt it.
         */
        boolean isOfOneMind() {
            return configs.stream().map(EnsembleConfig::version).distinct().count() == 1;
        }
    }

    public boolean isPossible() {
        return objections.isEmpty();
    }

    /** Assesses the transfer from the inventory alone. */
    public static Promotion byInventory(KafkaMetadata source) {
        List<Objection> objections = new ArrayList<>();
        if (!source.sharedWith().isEmpty()) {
            objections.add(new Objection(
                    "Other clusters still use the ensemble: " + Objection.names(source.sharedWith()),
                    "Move the last cluster that uses it on its own, with metadata.sharedWith empty."));
        }
        if (source.credentials().isEmpty()) {
            objections.add(new Objection(
                    "metadata.credentials names no superuser of ZooKeeper",
                    "Set it to a reference to the superuser's user:password, and give the servers"
                            + " reconfigEnabled=true and its superDigest."));
        }
        return new Promotion(List.of(), objections);
    }

    /** Assesses the transfer from what the servers report. */
    static Promotion of(Seen seen) {
        List<Objection> objections = new ArrayList<>();
        if (!seen.silent().isEmpty()) {
            objections.add(new Objection(
                    "The commands conf and cons are not both answered by " + Objection.names(seen.silent()),
                    "Allow conf and cons there in 4lw.commands.whitelist."));
        } else if (!seen.isOfOneMind()) {
            objections.add(new Objection(
                    "Not all of its servers have reconfiguration enabled",
                    "Set reconfigEnabled=true on every server of metadata.servers and restart them one by one,"
                            + " the leader last."));
        }
        if (seen.silent().isEmpty() && !seen.unnamed().isEmpty()) {
            objections.add(new Objection(
                    "The ensemble has servers that metadata.servers does not name: " + seen.unnamed(),
                    "Add them there."));
        }
        if (seen.configs().stream().anyMatch(EnsembleConfig::isWeighed)) {
            objections.add(new Objection(
                    "Its votes have weights or groups",
                    "There is no remedy: ZooKeeper cannot change such voters one" + " by one."));
        }
        if (seen.configs().stream().anyMatch(config -> !config.wildcards().isEmpty())) {
            objections.add(new Objection(
                    "A server names itself 0.0.0.0, and a reconfiguration would pass that address on to all others",
                    "Write its real address into server.N, set quorumListenOnAllIPs=true if it cannot bind that"
                            + " address, and restart it."));
        }
        if (!seen.foreign().isEmpty()) {
            objections.add(new Objection(
                    "It holds data that is not this cluster's, under " + Objection.names(seen.foreign()),
                    "Find out who owns it, and delete it if it is not needed."));
        }
        return new Promotion(leaving(seen), objections);
    }

    Promotion but(List<Objection> more) {
        List<Objection> all = new ArrayList<>(objections);
        all.addAll(more);
        return new Promotion(leaving, all);
    }

    private static List<PlannedServer> leaving(Seen seen) {
        return seen.servers().entrySet().stream()
                .map(server -> new PlannedServer(
                        server.getKey(),
                        MetadataServers.SOFTWARE + "-" + server.getKey(),
                        server.getValue().toString()))
                .toList();
    }
}

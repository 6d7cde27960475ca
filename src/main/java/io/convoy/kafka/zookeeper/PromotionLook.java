package io.convoy.kafka.zookeeper;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.kafka.client.NotLetInException;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.EnsembleView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.zookeeper.Promotion.Seen;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/** Determines whether a ZooKeeper ensemble's votes can be transferred to new servers. It changes nothing. */
final class PromotionLook {

    private PromotionLook() {}

    /**
     * Assesses the ensemble. No server is contacted if the inventory rules out the transfer, or if the ensemble is
     * unhealthy, which blocks the plan anyway.
     */
    static Promotion at(KafkaMetadata source, EnsembleView view) {
        Promotion byInventory = Promotion.byInventory(source);
        if (!byInventory.isPossible()) {
            return byInventory;
        }
        if (!view.ill().isEmpty()) {
            return byInventory.but(List.of(new Objection("Not all of its servers vote", "Start them again.")));
        }
        Promotion promotion = Promotion.of(seen(source));
        return promotion.isPossible()
                ? promotion.but(refusals(source, source.credentials().orElseThrow()))
                : promotion;
    }

    private static Seen seen(KafkaMetadata source) {
        List<Endpoint> silent = new ArrayList<>();
        SortedMap<Integer, Endpoint> servers = new TreeMap<>();
        List<EnsembleConfig> configs = new ArrayList<>();
        for (Endpoint server : source.servers()) {
            OptionalInt number = FourLetterCommands.number(server);
            if (number.isPresent() && FourLetterCommands.clients(server).isPresent()) {
                servers.put(number.getAsInt(), server);
                configs.add(FourLetterCommands.membership(server));
            } else {
                silent.add(server);
            }
        }
        return new Seen(silent, servers, configs, foreign(source));
    }

    private static List<String> foreign(KafkaMetadata source) {
        try (MetadataTree tree = MetadataTree.of(source.servers())) {
            return ForeignZnodes.of(tree, source.chroot().orElse("/"));
        }
    }

    /** Checks on every server that the superuser may reconfigure, because any of them may receive the real request. */
    private static List<Objection> refusals(KafkaMetadata source, SecretReference credentials) {
        List<Objection> refusals = new ArrayList<>();
        for (Endpoint server : source.servers()) {
            try (EnsembleAdmin admin = EnsembleAdmin.of(List.of(server), credentials)) {
                admin.objection()
                        .filter(objection -> !refusals.contains(objection))
                        .ifPresent(refusals::add);
            } catch (NotLetInException e) {
                return List.of(new Objection(String.valueOf(e.getMessage()), "Correct that, then plan again."));
            }
        }
        return refusals;
    }
}

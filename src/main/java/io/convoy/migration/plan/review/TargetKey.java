package io.convoy.migration.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.MigrationTarget;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One row of {@link TargetKeys}: a key of the inventory's {@code target}, and the strategies in which it takes effect.
 *
 * @param name the key's path below {@code target}; it includes the nested keys that have no row of their own
 * @param isSet whether a target sets the key
 * @param uses when each strategy uses the key; a strategy without an entry ignores it
 * @param explanation why the key can have no effect, as whole sentences
 * @param remedy what the operator can do if it has none
 */
record TargetKey(
        String name, Predicate<MigrationTarget> isSet, Map<String, Use> uses, String explanation, String remedy) {

    /** When a strategy uses a key. */
    enum Use {
        ALWAYS,
        /** The migration does not use the key, but stores it as the cluster's own setting when it has succeeded. */
        AFTERWARDS,
        IF_REPLACING,
        IF_FROM_MACHINES,
        IF_CONSISTENT_REBUILD,
        IF_ZOOKEEPER,
        IF_KRAFT,
        IF_NEW_BROKERS;

        boolean appliesTo(Cluster cluster) {
            return switch (this) {
                case ALWAYS, AFTERWARDS -> true;
                case IF_REPLACING ->
                    cluster.target().stream()
                            .flatMap(target -> target.datacenters().stream())
                            .anyMatch(datacenter -> datacenter.replaces().isPresent());
                case IF_CONSISTENT_REBUILD ->
                    cluster.target()
                            .flatMap(TargetKeys::findKubernetes)
                            .filter(KubernetesAccess::standardRebuild)
                            .isEmpty();
                case IF_FROM_MACHINES -> cluster.movesFromMachinesToKubernetes();
                case IF_ZOOKEEPER -> usesZooKeeper(cluster);
                case IF_NEW_BROKERS -> ExistingTarget.of(cluster).isEmpty();
                case IF_KRAFT -> !usesZooKeeper(cluster);
            };
        }

        private static boolean usesZooKeeper(Cluster cluster) {
            return cluster.match(cassandra -> Optional.<KafkaMetadata>empty(), KafkaCluster::metadata)
                    .filter(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER)
                    .isPresent();
        }
    }

    TargetKey {
        uses = Map.copyOf(uses);
    }

    static TargetKey of(String name, Predicate<MigrationTarget> isSet) {
        return new TargetKey(name, isSet, Map.of(), "", "Remove it.");
    }

    TargetKey used(Use use, String... strategies) {
        Map<String, Use> allUses = new HashMap<>(uses);
        for (String strategy : strategies) {
            allUses.put(strategy, use);
        }
        return new TargetKey(name, isSet, allUses, explanation, remedy);
    }

    TargetKey otherwise(String newExplanation, String newRemedy) {
        return new TargetKey(name, isSet, uses, newExplanation, newRemedy);
    }

    Optional<Use> findUse(String strategy) {
        return Optional.ofNullable(uses.get(strategy));
    }

    boolean isSetIn(Cluster cluster) {
        return cluster.target().filter(isSet).isPresent();
    }

    boolean isUsed(Cluster cluster, String strategy) {
        return findUse(strategy).filter(use -> use.appliesTo(cluster)).isPresent();
    }
}

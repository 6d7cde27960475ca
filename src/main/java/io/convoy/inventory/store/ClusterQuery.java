package io.convoy.inventory.store;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A filter for the inventory's clusters. An empty criterion matches every cluster.
 *
 * @param provider the provider of at least one datacenter
 * @param region the region of at least one datacenter; if a provider is given too, both must match the same datacenter
 * @param text a substring of the name, tier, version, owner, strategy or a label's value
 */
public record ClusterQuery(
        Optional<ClusterKind> kind, Optional<String> provider, Optional<String> region, Optional<String> text)
        implements Predicate<Cluster> {

    public static final ClusterQuery ALL =
            new ClusterQuery(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    @Override
    public boolean test(Cluster cluster) {
        return kind.map(cluster.kind()::equals).orElse(true)
                && cluster.datacenters().stream().anyMatch(this::matchesDatacenter)
                && text.map(searchText -> containsText(cluster, searchText)).orElse(true);
    }

    private boolean matchesDatacenter(Datacenter datacenter) {
        return provider.map(datacenter.provider()::equalsIgnoreCase).orElse(true)
                && region.map(datacenter.region()::equalsIgnoreCase).orElse(true);
    }

    private static boolean containsText(Cluster cluster, String searchText) {
        String lowerCaseText = searchText.toLowerCase(Locale.ROOT);
        return listSearchableTexts(cluster)
                .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains(lowerCaseText));
    }

    private static Stream<String> listSearchableTexts(Cluster cluster) {
        Stream<String> facts = Stream.of(cluster.name().value(), cluster.tier(), cluster.version());
        Stream<String> owner =
                Stream.of(cluster.owner().team(), cluster.owner().contact()).flatMap(Optional::stream);
        Stream<String> strategy = cluster.target().map(MigrationTarget::strategy).stream();
        Stream<String> labels = cluster.labels().values().stream();
        return Stream.of(facts, owner, strategy, labels).flatMap(values -> values);
    }
}

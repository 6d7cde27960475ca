package io.convoy.inventory.targets;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the target labels that Convoy cannot read. Neither a rule nor a default may decide in their place. */
public final class TargetDoubts {

    private TargetDoubts() {}

    /**
     * Returns one phrase for each such label, which quotes it and says what to write.
     *
     * @param defaultProvider the provider of a datacenter's successor if no label states it
     * @param isKnown whether the operator has named a provider's region elsewhere
     */
    public static List<String> list(
            Cluster cluster, Function<Datacenter, String> defaultProvider, BiPredicate<String, String> isKnown) {
        return cluster.datacenters().stream()
                .filter(source -> TargetField.REGION
                        .findText(cluster.labels(), source)
                        .filter(TargetField.STAY::equalsIgnoreCase)
                        .isEmpty())
                .flatMap(source -> Stream.concat(
                        Stream.of(TargetField.values())
                                .flatMap(field ->
                                        field.findText(cluster.labels(), source).flatMap(field::findProblem).stream()),
                        findRegionDoubt(cluster.labels(), source, defaultProvider.apply(source), isKnown).stream()))
                .distinct()
                .toList();
    }

    /** Lists the doubts about a cluster whose own {@code target} section has new datacenters. */
    public static List<String> listBesideOwnTarget(Cluster cluster) {
        return list(
                cluster,
                source -> cluster.findSuccessorOf(source.name())
                        .map(TargetDatacenter::datacenter)
                        .orElse(source)
                        .provider(),
                (provider, region) -> cluster.newDatacenters().stream()
                        .anyMatch(planned -> planned.provider().equals(provider)
                                && planned.region().equals(region)));
    }

    /** Questions a region that is well-formed, but does not fit its provider. */
    public static Optional<String> findRegionDoubt(
            Map<String, String> labels,
            Datacenter source,
            String defaultProvider,
            BiPredicate<String, String> isKnown) {
        Map<TargetField, String> values = TargetField.readDatacenterValues(labels, source);
        String region = values.getOrDefault(TargetField.REGION, TargetField.STAY);
        if (region.equals(TargetField.STAY)) {
            return Optional.empty();
        }
        String provider = values.getOrDefault(TargetField.PROVIDER, defaultProvider);
        String text = TargetField.REGION.findText(labels, source).orElseThrow();
        String subject = "Target region: " + Quoted.of(text);
        if (text.contains("/")) {
            return TargetField.PROVIDER
                    .findText(labels, source)
                    .filter(stated -> !stated.equalsIgnoreCase(provider))
                    .map(stated -> subject + " contradicts the target provider " + Quoted.of(stated) + ": correct one");
        }
        boolean usesPrivateNames =
                provider.equals(source.provider()) && PublicRegions.isForeign(provider, source.region());
        return PublicRegions.isForeign(provider, region) && !usesPrivateNames && !isKnown.test(provider, region)
                ? Optional.of(subject + " is not a region of " + provider
                        + ": write PROVIDER/REGION, which also admits a private one")
                : Optional.empty();
    }
}

package io.convoy.inventory.gathering;

import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.model.Quoted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides the version of each imported cluster. In order of precedence, it comes from the cluster's entry under
 * {@code versions} in the operator's mapping file, that file's default {@code values.version}, a version that the
 * imported files state, or a version guessed from them.
 *
 * <p>The default is not specific to a cluster. If the import has both Cassandra and Kafka clusters, or is a table of
 * several clusters, {@code isDefaultBinding} is false and the default replaces only a missing or implausible version.
 */
final class VersionResolver {

    private final SourceMapping mapping;
    private final ProblemCollector problems;
    private final boolean isDefaultBinding;
    private final Map<Scalar, String> kindsByVersion = new HashMap<>();

    VersionResolver(SourceMapping mapping, ProblemCollector problems, boolean isDefaultBinding) {
        this.mapping = mapping;
        this.problems = problems;
        this.isDefaultBinding = isDefaultBinding;
    }

    /**
     * Returns the cluster's version. An implausible version in the files is reported as a problem, but still returned.
     */
    Optional<Scalar> resolve(String cluster, String kind, List<FactRow> rows) {
        ValueNormalizer normalizer = new ValueNormalizer(problems.notes());
        boolean hasStated =
                rows.stream().anyMatch(row -> !row.getText(Column.VERSION).isEmpty() && !row.isGuessed(Column.VERSION));
        List<Scalar> found = rows.stream()
                .filter(row -> !hasStated || !row.isGuessed(Column.VERSION))
                .flatMap(row -> row.findValue(Column.VERSION).stream())
                .distinct()
                .map(version -> normalizer.normalize(Column.VERSION, version))
                .toList();
        Optional<Scalar> mapped =
                findMappedVersion(cluster, kind, found).map(version -> normalizer.normalize(Column.VERSION, version));
        mapped.ifPresentOrElse(
                version -> noteReplaced(cluster, found, version),
                () -> check(cluster, kind, found, rows.get(0).isFromTable()));
        Optional<Scalar> version = mapped.or(() -> found.stream().findFirst());
        version.ifPresent(chosen -> requireOneProduct(cluster, kind, chosen));
        return version;
    }

    private Optional<Scalar> findMappedVersion(String cluster, String kind, List<Scalar> found) {
        boolean isUsable = !found.isEmpty()
                && found.stream().allMatch(version -> PlausibleVersions.findObjection(kind, version.text())
                        .isEmpty());
        return Optional.ofNullable(mapping.versions().get(cluster))
                .or(() -> mapping.findDefault(Column.VERSION).filter(version -> isDefaultBinding || !isUsable));
    }

    private void noteReplaced(String cluster, List<Scalar> found, Scalar mapped) {
        found.stream()
                .filter(version -> !version.text().equals(mapped.text()))
                .findFirst()
                .ifPresent(version -> problems.notes()
                        .addIgnored(
                                version.place(),
                                "version " + Quoted.of(version.text()) + " of " + Quoted.of(cluster)
                                        + ": the mapping says " + mapped.text()));
    }

    private void check(String cluster, String kind, List<Scalar> found, boolean isFromTable) {
        MergedFacts versions = new MergedFacts("Cluster " + Quoted.of(cluster), problems);
        for (Scalar version : found) {
            versions.add("version", version);
            // If a table's cell is not a version number, the later validation of the inventory reports the syntax.
            boolean isLeftToValidation = isFromTable
                    && !version.text().matches("\\d+(\\.\\d+.*)?")
                    && OtherProduct.findIn(version.text()).isEmpty();
            PlausibleVersions.findObjection(kind, version.text())
                    .filter(objection -> !isLeftToValidation)
                    .ifPresent(objection -> problems.add(
                            version.place(),
                            "Version " + Quoted.of(version.text()) + " of " + Quoted.of(cluster) + " " + objection
                                    + ". " + suggestMapping(cluster)));
        }
    }

    private void requireOneProduct(String cluster, String kind, Scalar version) {
        String otherKind = kindsByVersion.putIfAbsent(version, kind);
        if (otherKind != null && !otherKind.equalsIgnoreCase(kind)) {
            problems.add(
                    version.place(),
                    "Version " + Quoted.of(version.text()) + " would apply to both Cassandra and Kafka. "
                            + suggestMapping(cluster));
        }
    }

    private static String suggestMapping(String cluster) {
        return "A mapping (--mapping FILE) can set the version, as in 'versions: {" + cluster + ": 1.2.3}'";
    }
}

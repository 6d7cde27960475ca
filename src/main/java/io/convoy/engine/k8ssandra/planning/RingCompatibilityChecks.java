package io.convoy.engine.k8ssandra.planning;

import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.review.RingDescription;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the new K8ssandraCluster is compatible with the ring that it joins, because the user's template can
 * override any field. This class performs no I/O.
 */
final class RingCompatibilityChecks {

    private static final Pattern ADDRESS =
            Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[\\p{XDigit}.]*(:[\\p{XDigit}.]*){2,7}");
    private static final String TEMPLATE = "the template of target.access.kubernetes";

    /** The lowest {@code num_tokens} at which k8ssandra-operator leaves the choice of tokens to Cassandra. */
    private static final int MIN_RANDOM_TOKENS = 16;

    private RingCompatibilityChecks() {}

    static List<Finding> findIncompatibilities(
            KubernetesMigration migration, K8ssandraCluster source, K8ssandraCluster target) {
        return Stream.of(
                        checkSameValue("clusterName", Stream.of(source.cassandraName(), target.cassandraName())),
                        checkSameValue("serverType", readFromAllDatacenters(source, target, datacenter -> datacenter
                                .findText("serverType")
                                .orElse("cassandra"))),
                        checkSameValue("serverVersion", readFromAllDatacenters(source, target, datacenter -> datacenter
                                .version()
                                .orElse("not set")
                                .replaceFirst("(\\d+\\.\\d+)\\..*", "$1"))),
                        checkSameValue("partitioner", readFromAllDatacenters(source, target, datacenter -> datacenter
                                .findText("config", "cassandraYaml", "partitioner")
                                .orElse("Murmur3Partitioner")
                                .replaceFirst(".*\\.", ""))),
                        checkExternalDatacenters(migration, target),
                        migration.chooseSeeds().isEmpty() && !migration.isFromMachines()
                                ? Stream.<Finding>empty()
                                : checkSeeds(target),
                        checkTokenCollision(migration, source, target),
                        migration.targetDatacenters().stream()
                                .flatMap(plannedDatacenter -> checkReplacement(plannedDatacenter, source, target)))
                .flatMap(findings -> findings)
                .toList();
    }

    private static Stream<String> readFromAllDatacenters(
            K8ssandraCluster source, K8ssandraCluster target, Function<K8ssandraDatacenter, String> value) {
        return Stream.concat(source.datacenters().stream(), target.datacenters().stream())
                .map(value);
    }

    private static Stream<Finding> checkSameValue(String key, Stream<String> values) {
        List<String> distinctValues = values.distinct().toList();
        return reportIf(
                distinctValues.size() > 1,
                Severity.BLOCKER,
                key,
                "Old and new nodes must agree on it to join and stream, but would have "
                        + String.join(" and ", distinctValues) + ".",
                "Make it the same in all old datacenters, and leave it out of " + TEMPLATE
                        + ". Upgrade before or after the move.");
    }

    private static Stream<Finding> checkExternalDatacenters(KubernetesMigration migration, K8ssandraCluster target) {
        List<String> listedDatacenters = target.resource().textsAt("spec", "externalDatacenters");
        List<String> missing = migration.knownDatacenters().stream()
                .filter(name -> !listedDatacenters.contains(name))
                .toList();
        return reportIf(
                !missing.isEmpty(),
                Severity.BLOCKER,
                "externalDatacenters",
                "It lacks " + String.join(" and ", missing)
                        + ": the new operator would take away the replicas of system_auth there.",
                "Leave it out of " + TEMPLATE + ".");
    }

    private static Stream<Finding> checkSeeds(K8ssandraCluster target) {
        List<String> seeds = target.resource().textsAt("spec", "cassandra", "additionalSeeds");
        return reportIf(
                seeds.isEmpty() || !seeds.stream().allMatch(ADDRESS.asMatchPredicate()),
                Severity.BLOCKER,
                "additionalSeeds",
                "It is " + seeds
                        + ". The operator ignores host names, and without an old node's address the new nodes form a ring of their own.",
                "Write addresses, or leave it out of " + TEMPLATE + ".");
    }

    /**
     * Reports a collision if the old and the new k8ssandra-operator both compute initial tokens. Neither knows the
     * other's tokens, so both would start their first datacenter at the lowest token. Machines may own it too.
     */
    private static Stream<Finding> checkTokenCollision(
            KubernetesMigration migration, K8ssandraCluster source, K8ssandraCluster target) {
        boolean isLowestTokenTaken = migration
                .ring()
                .map(RingDescription::ownsLowestToken)
                .orElseGet(() -> source.existsAsResource() && hasComputedTokens(source));
        return reportIf(
                isLowestTokenTaken && hasComputedTokens(target),
                Severity.BLOCKER,
                "num_tokens",
                "Below " + MIN_RANDOM_TOKENS
                        + ", k8ssandra-operator computes the tokens of the first nodes without regard to external datacenters. New nodes would get tokens that old nodes own, and could not join.",
                "In " + TEMPLATE + ", set num_tokens to " + MIN_RANDOM_TOKENS
                        + ", or give a new datacenter a perNodeConfigMapRef with its own initial_token values.");
    }

    /**
     * Returns whether k8ssandra-operator assigns initial tokens, which it does for all datacenters of a cluster or
     * none.
     */
    private static boolean hasComputedTokens(K8ssandraCluster cluster) {
        return cluster.datacenters().stream()
                .allMatch(datacenter -> datacenter
                                .datacenterSpec()
                                .textAt("perNodeConfigMapRef", "name")
                                .isEmpty()
                        && datacenter
                                .findText("config", "cassandraYaml", "num_tokens")
                                .filter(count ->
                                        count.matches("\\d{1,9}") && Integer.parseInt(count) < MIN_RANDOM_TOKENS)
                                .isPresent());
    }

    private static Stream<Finding> checkReplacement(
            TargetDatacenter plannedDatacenter, K8ssandraCluster source, K8ssandraCluster target) {
        String subject = "datacenter " + plannedDatacenter.datacenter().name();
        K8ssandraDatacenter sourceDatacenter =
                plannedDatacenter.replaces().flatMap(source::findDatacenter).orElseThrow();
        return target.findDatacenter(plannedDatacenter.datacenter().name())
                .map(targetDatacenter -> Stream.concat(
                        checkTokenCount(subject, sourceDatacenter, targetDatacenter),
                        checkVolumeSize(subject, sourceDatacenter, targetDatacenter)))
                .orElseGet(
                        () -> Stream.of(
                                new Finding(
                                        Severity.BLOCKER,
                                        subject,
                                        "The new K8ssandraCluster would not have it.",
                                        "In " + TEMPLATE
                                                + ", write spec.cassandra.datacenters as a mapping by datacenter name: a list there replaces the whole list.")));
    }

    private static Stream<Finding> checkTokenCount(
            String subject, K8ssandraDatacenter sourceDatacenter, K8ssandraDatacenter targetDatacenter) {
        String sourceValue = sourceDatacenter
                .findText("config", "cassandraYaml", "num_tokens")
                .orElse("the operator's default");
        String targetValue = targetDatacenter
                .findText("config", "cassandraYaml", "num_tokens")
                .orElse("the operator's default");
        return reportIf(
                !sourceValue.equals(targetValue),
                Severity.WARNING,
                subject,
                "Its num_tokens is " + targetValue + " instead of " + sourceValue + ", and cannot be changed later.",
                "Approve the plan if that is meant, or correct " + TEMPLATE + ".");
    }

    private static Stream<Finding> checkVolumeSize(
            String subject, K8ssandraDatacenter sourceDatacenter, K8ssandraDatacenter targetDatacenter) {
        return sourceDatacenter.totalStorage().stream().flatMap(sourceValue -> targetDatacenter.totalStorage().stream()
                .flatMap(targetValue -> reportIf(
                        targetValue.bytes() < sourceValue.bytes(),
                        Severity.WARNING,
                        subject,
                        "Its volumes have " + targetValue + " together, those of " + sourceDatacenter.cassandraName()
                                + " " + sourceValue + ".",
                        "Check that the data fits with room for compactions, or ask for more storage in " + TEMPLATE
                                + ".")));
    }

    private static Stream<Finding> reportIf(
            boolean condition, Severity severity, String subject, String message, String remedy) {
        return condition ? Stream.of(new Finding(severity, subject, message, remedy)) : Stream.empty();
    }
}

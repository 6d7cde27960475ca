package io.convoy.kubernetes.planning;

import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.kubernetes.model.K8ssandraCluster;
import io.convoy.kubernetes.model.K8ssandraDatacenter;
import io.convoy.plan.model.Finding;
import io.convoy.plan.model.Finding.Severity;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that the new K8ssandraCluster is compatible with the ring that it joins, because the user's template can
 * override any field. This class performs no I/O.
 */
final class RingFindings {

    private static final Pattern ADDRESS =
            Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[\\p{XDigit}.]*(:[\\p{XDigit}.]*){2,7}");
    private static final String TEMPLATE = "the template of target.access.kubernetes";

    private RingFindings() {}

    static List<Finding> of(KubernetesMove move, K8ssandraCluster old, K8ssandraCluster fresh) {
        return Stream.of(
                        same("clusterName", Stream.of(old.cassandraName(), fresh.cassandraName())),
                        same("serverType", each(old, fresh, one -> one.text("serverType")
                                .orElse("cassandra"))),
                        same("serverVersion", each(old, fresh, one -> one.version()
                                .orElse("not set")
                                .replaceFirst("(\\d+\\.\\d+)\\..*", "$1"))),
                        same("partitioner", each(old, fresh, one -> one.text("config", "cassandraYaml", "partitioner")
                                .orElse("Murmur3Partitioner")
                                .replaceFirst(".*\\.", ""))),
                        external(move, fresh),
                        seeds(fresh),
                        move.planned().stream().flatMap(planned -> replacement(planned, old, fresh)))
                .flatMap(some -> some)
                .toList();
    }

    private static Stream<String> each(
            K8ssandraCluster old, K8ssandraCluster fresh, Function<K8ssandraDatacenter, String> value) {
        return Stream.concat(old.datacenters().stream(), fresh.datacenters().stream())
                .map(value);
    }

    private static Stream<Finding> same(String key, Stream<String> values) {
        List<String> different = values.distinct().toList();
        return when(
                different.size() > 1,
                Severity.BLOCKER,
                key,
                "Old and new nodes must agree on it to join and stream, but would have "
                        + String.join(" and ", different) + ".",
                "Make it the same in all old datacenters, and leave it out of " + TEMPLATE
                        + ". Upgrade before or after the move.");
    }

    private static Stream<Finding> external(KubernetesMove move, K8ssandraCluster fresh) {
        List<String> named = fresh.resource().texts("spec", "externalDatacenters");
        List<String> missing = move.knownDatacenters().stream()
                .filter(name -> !named.contains(name))
                .toList();
        return when(
                !missing.isEmpty(),
                Severity.BLOCKER,
                "externalDatacenters",
                "It lacks " + String.join(" and ", missing)
                        + ": the new operator would take away the replicas of system_auth there.",
                "Leave it out of " + TEMPLATE + ".");
    }

    private static Stream<Finding> seeds(K8ssandraCluster fresh) {
        List<String> seeds = fresh.resource().texts("spec", "cassandra", "additionalSeeds");
        return when(
                seeds.isEmpty() || !seeds.stream().allMatch(ADDRESS.asMatchPredicate()),
                Severity.BLOCKER,
                "additionalSeeds",
                "It is " + seeds
                        + ". The operator ignores host names, and without an old node's address the new nodes form a ring of their own.",
                "Write addresses, or leave it out of " + TEMPLATE + ".");
    }

    private static Stream<Finding> replacement(TargetDatacenter planned, K8ssandraCluster old, K8ssandraCluster fresh) {
        String subject = "datacenter " + planned.datacenter().name();
        K8ssandraDatacenter going = planned.replaces().flatMap(old::datacenter).orElseThrow();
        return fresh.datacenter(planned.datacenter().name())
                .map(coming -> Stream.concat(tokens(subject, going, coming), volumes(subject, going, coming)))
                .orElseGet(() -> Stream.of(new Finding(
                        Severity.BLOCKER,
                        subject,
                        "The new K8ssandraCluster would not have it.",
                        "Leave spec.cassandra.datacenters out of " + TEMPLATE
                                + ": a list there replaces the whole list.")));
    }

    private static Stream<Finding> tokens(String subject, K8ssandraDatacenter going, K8ssandraDatacenter coming) {
        String before = going.text("config", "cassandraYaml", "num_tokens").orElse("the operator's default");
        String after = coming.text("config", "cassandraYaml", "num_tokens").orElse("the operator's default");
        return when(
                !before.equals(after),
                Severity.WARNING,
                subject,
                "Its num_tokens is " + after + " instead of " + before + ", and cannot be changed later.",
                "Approve the plan if that is meant, or correct " + TEMPLATE + ".");
    }

    private static Stream<Finding> volumes(String subject, K8ssandraDatacenter going, K8ssandraDatacenter coming) {
        return going.storage().stream().flatMap(before -> coming.storage().stream()
                .flatMap(after -> when(
                        after.bytes() < before.bytes(),
                        Severity.WARNING,
                        subject,
                        "Its volumes have " + after + " together, those of " + going.cassandraName() + " " + before
                                + ".",
                        "Check that the data fits with room for compactions, or ask for more storage in " + TEMPLATE
                                + ".")));
    }

    private static Stream<Finding> when(
            boolean found, Severity severity, String subject, String message, String remedy) {
        return found ? Stream.of(new Finding(severity, subject, message, remedy)) : Stream.empty();
    }
}

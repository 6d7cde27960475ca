package io.convoy.engine.kafka.acls;

import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The operations that Convoy's Kafka user may perform in the source cluster, with checks that they suffice for a
 * migration. Each check returns warnings or blocking errors to show in the migration plan.
 *
 * <p>Describe and DescribeConfigs on the cluster, and Describe on every group, are not checked here: without them,
 * reading the cluster has already failed with an error that names the resource.
 *
 * @param onCluster the operations allowed on the cluster; empty if the brokers do not report authorized operations
 * @param onTopics the operations allowed on each listed topic for which the brokers report them
 * @param visibility the topics that ACLs hide from this user
 */
public record LoginRights(
        Optional<Set<AclOperation>> onCluster, Map<String, Set<AclOperation>> onTopics, TopicVisibility visibility) {

    /**
     * The advice that operators get when Convoy's Kafka user lacks a right. It warns against adding ACLs to resources
     * that have none: with {@code allow.everyone.if.no.acl.found=true}, an ACL on {@code Topic:*} would lock all other
     * clients out of the topics that were open to everyone.
     */
    public static final String HOW_TO_GRANT =
            "Make Convoy's login a super user, or grant it the ACLs in docs/kafka/kafka-guards.md."
                    + " With allow.everyone.if.no.acl.found=true, add ACLs only to resources that already have one.";

    public LoginRights {
        onTopics = Map.copyOf(onTopics);
    }

    /**
     * Lists the rights that Convoy's Kafka user lacks for a migration in which new brokers join the existing cluster
     * and partitions are reassigned to them.
     */
    public List<Finding> checkSharedCluster(Cluster cluster) {
        List<Finding> findings = checkVisibility(false);
        Stream.of(AclOperation.ALTER, AclOperation.ALTER_CONFIGS)
                .filter(operation -> onCluster
                        .filter(allowed -> !allowed.contains(operation))
                        .isPresent())
                .forEach(operation -> findings.add(
                        missingRightFinding(operation, "the cluster", "to reassign partitions and configure brokers")));
        checkTopics(AclOperation.READ, InternalTopics::isUserTopic, "to list their producers")
                .ifPresent(findings::add);
        if (cluster.target().flatMap(MigrationTarget::throttle).isPresent()) {
            checkTopics(AclOperation.ALTER_CONFIGS, topic -> true, "to throttle their copies")
                    .ifPresent(findings::add);
        }
        cluster.target()
                .flatMap(MigrationTarget::canaryTopic)
                .flatMap(canary -> checkTopics(AclOperation.WRITE, canary::equals, "for the canary"))
                .ifPresent(findings::add);
        return findings;
    }

    /**
     * Lists the rights that Convoy's Kafka user lacks in the source cluster for a migration to a separate new cluster.
     */
    public List<Finding> checkTwoClusters(boolean keepsSource) {
        List<Finding> findings = checkVisibility(keepsSource);
        checkTopics(
                        AclOperation.READ,
                        InternalTopics::isUserTopic,
                        "to verify that their last records are copied or read")
                .ifPresent(findings::add);
        return findings;
    }

    private List<Finding> checkVisibility(boolean keepsSource) {
        List<Finding> findings = new ArrayList<>();
        if (!visibility.hidden().isEmpty()) {
            findings.add(new Finding(
                    Severity.BLOCKER,
                    "hidden topics",
                    "The brokers' log directories hold topics that Convoy's login may not describe: "
                            + MigrationBlocker.abbreviateList(visibility.hidden())
                            + (keepsSource
                                    ? ". They would not be moved."
                                    : ". They would not be moved, and would be deleted with the old brokers."),
                    HOW_TO_GRANT));
        }
        List<String> patterns = visibility.deniedPatterns().stream()
                .filter(pattern -> !visibility.hidden().contains(pattern))
                .toList();
        if (!patterns.isEmpty()) {
            findings.add(new Finding(
                    Severity.WARNING,
                    "hidden topics",
                    "Convoy cannot show that its login would see topics named "
                            + MigrationBlocker.abbreviateList(patterns)
                            + (keepsSource
                                    ? ". Unless the log directories show them, they stay behind unnoticed."
                                    : ". If a broker's log directories cannot be read, for example once it has"
                                            + " stopped, its deletion waits for that right or for an override."),
                    HOW_TO_GRANT));
        }
        return findings;
    }

    private Optional<Finding> checkTopics(AclOperation operation, Predicate<String> isNeeded, String purpose) {
        List<String> lacking = onTopics.entrySet().stream()
                .filter(topic ->
                        isNeeded.test(topic.getKey()) && !topic.getValue().contains(operation))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        missingRightFinding(operation, "topics " + MigrationBlocker.abbreviateList(lacking), purpose));
    }

    private static Finding missingRightFinding(AclOperation operation, String resource, String purpose) {
        return new Finding(
                Severity.BLOCKER,
                "ACLs",
                "Convoy's login lacks " + operation + " on " + resource + ", which it needs " + purpose + ".",
                HOW_TO_GRANT);
    }
}

package io.convoy.engine.kafka.existing;

import io.convoy.common.base.HostResolver;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.CallProbe;
import io.convoy.engine.kafka.connection.ClientIdentities;
import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.OffsetsRetention;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.TenantAcls;
import io.convoy.engine.kafka.twoclusters.TenantTopics;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.TwoClusterStep.CheckExistingCluster;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Checks that a cluster can move into an existing one, during planning and again when the run starts. It changes nothing. */
public final class ExistingClusterPreflight {

    private static final String GRANT =
            "Ask the destination's owner for the rights in docs/kafka/kafka-existing-target.md.";

    private final MigrationNodes nodes;
    private final ExistingTarget target;
    private final MakeTopics step;

    /** The ids of the topics that the plan adopts. */
    private final Map<String, String> adopted;

    private final TopicAndGroupAdmin source;
    private final TopicAndGroupAdmin destination;
    private final TenantAdmin admin;
    private final List<Finding> findings = new ArrayList<>();

    /**
     * The outcome of the checks.
     *
     * @param foreign the groups and transactional ids of the other tenants
     */
    public record Result(List<Finding> findings, ClientIdentities foreign) {}

    private ExistingClusterPreflight(KafkaConnections connections, Cluster cluster, CheckExistingCluster check) {
        this.nodes = MigrationNodes.of(cluster);
        this.target = nodes.existingTarget().orElseThrow();
        this.step = check.topics();
        this.adopted = check.adoptedTopics().orElse(Map.of());
        this.source = connections.getTopicAdminForSide(cluster, step.source());
        this.destination = connections.getTopicAdminForSide(cluster, step.destination());
        this.admin = destination.withAdmin(TenantAdmin::new);
    }

    /**
     * Runs all checks.
     *
     * @throws UnreachableKafkaException if one of the clusters cannot be read
     */
    public static Result check(KafkaConnections connections, Cluster cluster, CheckExistingCluster step) {
        return new ExistingClusterPreflight(connections, cluster, step).checkAll();
    }

    private Result checkAll() {
        LiveBrokers brokers = destination.readLiveBrokers();
        if (brokers.clusterId().equals(source.readLiveBrokers().clusterId())) {
            block(
                    "target.access",
                    "The contact points lead to the source itself",
                    List.of(brokers.clusterId()),
                    "Name the destination's brokers.");
            return new Result(findings, ClientIdentities.NONE);
        }
        block(
                "target.workers",
                "These workers would share a machine with a broker of " + step.destination(),
                target.workers().stream()
                        .filter(worker -> isMirrored()
                                && brokers.brokers().stream()
                                        .anyMatch(broker -> HostResolver.SYSTEM.isSameHost(
                                                worker.address().orElseThrow(), broker.host())))
                        .map(worker -> worker.name())
                        .toList(),
                "Give them machines of their own.");
        List<String> topics = checkTopics();
        ClientIdentities moved = ClientIdentities.read(source);
        ClientIdentities foreign = checkIdentities(moved);
        checkReservedPrefixes(foreign);
        checkAccess(topics, moved, foreign);
        checkCalls();
        checkOffsetsRetention();
        return new Result(findings, foreign);
    }

    private void checkCalls() {
        Set<String> topics = admin.listTopicNames();
        List<OptionalCall> refused = MirrorCallCheck.listRefused(destination, topics);
        if (isMirrored()) {
            block(
                    "refused calls",
                    step.destination() + MirrorCallCheck.PROBLEM,
                    refused.stream().map(OptionalCall::request).toList(),
                    MirrorCallCheck.REMEDY);
        } else {
            refused.forEach(call -> findings.add(new Finding(
                    Finding.Severity.WARNING,
                    "blind spot",
                    call.describeRefusal(step.destination()),
                    "Have the producers' owners check that their records arrive.")));
        }
        if (destination.withAdmin(CallProbe::new).lacksTopicIds(topics)) {
            findings.add(new Finding(
                    Finding.Severity.BLOCKER,
                    "topic ids",
                    step.destination() + " reports no topic ids, so Convoy cannot tell its topics from other tenants'.",
                    "Upgrade the destination."));
        }
    }

    /** Returns the adopted topics that are still the same and empty, and names the settings that their owner's tool must learn. */
    private Set<String> checkAdoptedTopics(List<TopicDefinition> sourceTopics, List<TopicDefinition> desired) {
        if (adopted.isEmpty()) {
            return Set.of();
        }
        Map<String, String> empty =
                new TreeMap<>(new DestinationReader(nodes, destination).findEmptyTopics(sourceTopics, true));
        empty.entrySet().retainAll(adopted.entrySet());
        Map<String, Map<String, String>> settings = destination.readTopicSettings(empty.keySet());
        List<String> changes = new ArrayList<>();
        desired.forEach(topic -> topic.listDifferencesFrom(settings.getOrDefault(topic.name(), Map.of()))
                .forEach((key, value) -> changes.add(key + "=" + value + " on " + topic.name())));
        findings.add(
                new Finding(
                        Finding.Severity.WARNING,
                        "adopted topics",
                        step.destination() + " has these topics, which are empty: "
                                + MigrationBlocker.abbreviateList(empty.keySet())
                                + ". Convoy fills them but never deletes them, so they keep their records after a rollback."
                                + (changes.isEmpty()
                                        ? ""
                                        : " It sets " + MigrationBlocker.abbreviateList(changes) + "."),
                        "Approve only if they are yours. Declare the source's settings in the tool that manages them, and pause it during the move: a reset retention can delete copies."));
        return empty.keySet();
    }

    private void checkOffsetsRetention() {
        long minutes = OffsetsRetention.readMinutes(destination);
        long sourceMinutes = OffsetsRetention.readMinutes(source);
        if (minutes < sourceMinutes) {
            findings.add(new Finding(
                    Finding.Severity.WARNING,
                    OffsetsRetention.KEY,
                    "It is " + minutes + " in " + step.destination() + " and " + sourceMinutes + " in " + step.source()
                            + ". After the move, a group that pauses for longer loses its offsets, and may skip records.",
                    "Have the destination's owner raise it, or give such consumers auto.offset.reset=earliest."));
        }
    }

    private boolean isMirrored() {
        return step.forCopies().isPresent();
    }

    private String mirrorGroup() {
        return nodes.mirrorAlias() + "-mm2";
    }

    /** Validates each topic with the settings that it has during the copy and afterwards, and returns the names. */
    private List<String> checkTopics() {
        TenantTopics topics = TenantTopics.of(nodes.cluster(), destination);
        List<TopicDefinition> sourceTopics = source.listTopics();
        List<TopicDefinition> desired = topics.listDesired(sourceTopics, step);
        Map<String, ApiException> refusals =
                new TreeMap<>(topics.tryCreating(desired).refusals());
        if (isMirrored()) {
            refusals.putAll(topics.tryCreating(
                            topics.listDesired(sourceTopics, new MakeTopics(step.source(), step.destination())))
                    .refusals());
        }
        refusals.keySet().removeAll(checkAdoptedTopics(sourceTopics, desired));
        Set<String> listed = admin.listTopicNames();
        List<String> colliding = new ArrayList<>();
        List<String> denied = new ArrayList<>();
        Map<String, List<String>> refusedByReason = new TreeMap<>();
        refusals.forEach((name, refusal) -> {
            if (refusal instanceof TopicExistsException || listed.contains(name)) {
                colliding.add(name);
            } else if (refusal instanceof AuthorizationException) {
                denied.add(name);
            } else {
                refusedByReason
                        .computeIfAbsent(String.valueOf(refusal.getMessage()), reason -> new ArrayList<>())
                        .add(name);
            }
        });
        block(
                "colliding topics",
                step.destination() + " already has these topics",
                colliding,
                "Use other names in the source, or choose another destination. A new plan adopts a topic only if it was never written or read, and has the same partitions and enough replicas.");
        block(
                "target rights",
                "Convoy's login lacks CREATE or DESCRIBE_CONFIGS in " + step.destination() + " on the topics",
                denied,
                GRANT);
        block(
                "topic policy",
                step.destination() + " refuses these topics",
                refusedByReason.entrySet().stream()
                        .map(refused ->
                                MigrationBlocker.abbreviateList(refused.getValue()) + " (" + refused.getKey() + ")")
                        .toList(),
                "Set target.replicationFactor or target.topicSettings to values that it accepts, or change the topics in the source.");
        return desired.stream().map(TopicDefinition::name).toList();
    }

    /** A group without members and offsets, as a rollback leaves it, belongs to no tenant. */
    private ClientIdentities checkIdentities(ClientIdentities moved) {
        Set<String> needed = listNeededGroups(moved);
        Map<String, Set<String>> committed = admin.readCommittedTopics(needed);
        Map<String, Boolean> groups = admin.listGroups();
        groups.entrySet().removeIf(group -> !group.getValue() && Set.of().equals(committed.get(group.getKey())));
        block(
                "colliding groups",
                step.destination() + " already has these groups",
                needed.stream().filter(groups::containsKey).toList(),
                "Use other names in the source, and delete the old groups there.");
        block(
                "target rights",
                "Convoy's login lacks READ in " + step.destination() + " on the groups",
                needed.stream().filter(group -> !committed.containsKey(group)).toList(),
                GRANT);
        Set<String> ids = admin.listTransactionalIds();
        List<String> sharedIds =
                moved.transactionalIds().stream().filter(ids::contains).toList();
        if (!sharedIds.isEmpty()) {
            findings.add(
                    new Finding(
                            Finding.Severity.WARNING,
                            "transactional ids",
                            step.destination() + " already knows these transactional ids, so they get no ACLs there: "
                                    + MigrationBlocker.abbreviateList(sharedIds) + ".",
                            "Change them, or the moved producers fence another tenant's. If they are left from a rollback, list them in target.reservedPrefixes."));
        }
        return new ClientIdentities(groups.keySet(), ids);
    }

    private Set<String> listNeededGroups(ClientIdentities moved) {
        Set<String> groups = new TreeSet<>(moved.groups());
        if (isMirrored()) {
            groups.add(mirrorGroup());
        }
        return groups;
    }

    private void checkReservedPrefixes(ClientIdentities foreign) {
        if (target.reservedPrefixes().isEmpty()) {
            return;
        }
        // This fails unless the login may describe arbitrary topics with the prefix; the listing would prove nothing
        // then.
        admin.describeTopics(target.reservedPrefixes().stream()
                .map(prefix -> prefix + "convoy-visibility-probe")
                .toList());
        Set<String> names = new HashSet<>(admin.listTopicNames());
        names.removeAll(adopted.keySet());
        names.addAll(foreign.groups());
        block(
                "target.reservedPrefixes",
                "Other tenants have topics or groups with these prefixes",
                target.reservedPrefixes().stream()
                        .filter(prefix -> names.stream().anyMatch(name -> name.startsWith(prefix)))
                        .toList(),
                "Reserve longer prefixes, or none.");
    }

    private void checkAccess(List<String> topics, ClientIdentities moved, ClientIdentities foreign) {
        AccessRules sourceRules =
                source.readAccessRules().withMirroredTopicAcls(step.prefix().orElse(""));
        AccessRules rules = admin.readRules();
        TenantAcls acls = new TenantAcls(
                target,
                sourceRules.allAcls(),
                topics.stream().filter(InternalTopics::isUserTopic).toList(),
                moved,
                foreign);
        findings.addAll(TenantAccessFindings.of(target, acls, sourceRules, rules, topics));
        Optional<Set<AclOperation>> clusterRights = admin.readClusterRights();
        List<String> lacking = new ArrayList<>();

        // ACLs bind neither an IAM login nor a super user, who alone has the brokers' own right.
        if (!KafkaConnection.forSide(nodes, step.destination()).security().usesIam()
                && clusterRights
                        .filter(rights -> rights.contains(AclOperation.CLUSTER_ACTION))
                        .isEmpty()) {
            lacking.addAll(new RequiredRights(rules.allAcls())
                    .listMissing(
                            topics,
                            listNeededGroups(moved),
                            Optional.of(mirrorGroup()).filter(group -> isMirrored())));
        }
        block("target rights", "Convoy's login lacks these rights in " + step.destination(), lacking, GRANT);
    }

    private void block(String subject, String message, List<String> names, String remedy) {
        if (!names.isEmpty()) {
            findings.add(new Finding(
                    Finding.Severity.BLOCKER,
                    subject,
                    message + ": " + MigrationBlocker.abbreviateList(names) + ".",
                    remedy));
        }
    }
}

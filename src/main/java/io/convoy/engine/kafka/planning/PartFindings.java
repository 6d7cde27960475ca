package io.convoy.engine.kafka.planning;

import io.convoy.common.base.Plurals;
import io.convoy.common.base.Wildcards;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.TenantAdmin;
import io.convoy.engine.kafka.connection.TopicAndGroupAdmin;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.model.GroupState;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.services.ServiceFinder;
import io.convoy.engine.kafka.sharedcluster.AccessFindings;
import io.convoy.engine.kafka.twoclusters.SpanningGroups;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.model.KafkaService;
import io.convoy.inventory.model.SourcePart;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a partial move selects something, and separates no client from its topics. */
final class PartFindings {
    private final TwoClusterMigration migration;
    private final SourcePart part;
    private final List<Finding> findings = new ArrayList<>();

    PartFindings(TwoClusterMigration migration, SourcePart part) {
        this.migration = migration;
        this.part = part;
    }

    List<Finding> observe(KafkaConnections connections, List<Application> applications) {
        try {
            TopicAndGroupAdmin source =
                    connections.getTopicAdminForSide(migration.nodes().cluster(), migration.source());
            TenantAdmin admin = source.withAdmin(TenantAdmin::new);
            List<String> staying = admin.listTopicNames().stream()
                    .filter(topic ->
                            InternalTopics.isUserTopic(topic) && !part.topics().matches(topic))
                    .sorted()
                    .toList();
            checkTopics(staying);
            checkServices(staying);
            checkGroups(source.listVisibleGroups(), admin.listGroups().keySet());
            applications.forEach(application -> report(
                    Finding.Severity.BLOCKER,
                    "application " + application.name(),
                    "It moves, but declares topics that stay",
                    staying.stream()
                            .filter(topic -> application.clients().readsTopic(topic)
                                    || application.clients().writesTopic(topic)),
                    "Add them to target.topics. If separate clients use them, declare those as another application."));
            return findings;
        } catch (UnreachableKafkaException e) {
            return List.of(AccessFindings.unobservedCluster(migration.nodes(), e.describeFailure()));
        }
    }

    private void checkTopics(List<String> staying) {
        List<String> moving =
                migration.topics().stream().map(TopicDefinition::name).toList();
        String advice = "Check the spelling and the login's rights. Only '*' is a wildcard, and '.' stands for itself.";
        if (moving.isEmpty()) {
            findings.add(new Finding(
                    Finding.Severity.BLOCKER,
                    "target.topics",
                    "No topic matches " + part.topics().describe() + ".",
                    advice));
            return;
        }
        report(
                Finding.Severity.NOTE,
                "target.topics",
                "The move takes " + moving.size() + " of " + Plurals.format(moving.size() + staying.size(), "topic"),
                moving.stream(),
                "Check that their producers write no other topics. Later topics move too if they match.");
        report(
                Finding.Severity.WARNING,
                "target.topics",
                "These patterns select no topic",
                part.topics().include().stream()
                        .filter(pattern -> moving.stream().noneMatch(topic -> Wildcards.matches(topic, pattern))),
                advice);
        report(
                Finding.Severity.WARNING,
                "target.topics",
                "These patterns exclude no topic",
                part.topics().exclude().stream()
                        .filter(pattern -> staying.stream().noneMatch(topic -> Wildcards.matches(topic, pattern))),
                advice);
        report(
                Finding.Severity.WARNING,
                "Kafka Streams",
                "These topics stay, but seem to hold the state of an application that moves",
                staying.stream().filter(this::isStateOfMovedGroup),
                "Add them to target.topics.");
    }

    /** A changelog is restored without a group's offsets, so only its name shows whose it is. */
    private boolean isStateOfMovedGroup(String topic) {
        return new TopicDefinition(topic, 1, 1, Map.of()).isStreamsTopic()
                && migration.sourceState().orElseThrow().consumption().groups().stream()
                        .anyMatch(group -> topic.startsWith(group.name() + "-"));
    }

    /** Kafka does not reveal a service's topics, and the login may not read the settings of those that stay, so the names decide. */
    private void checkServices(List<String> staying) {
        ServiceFinder services = new ServiceFinder(migration);
        for (KafkaService.Kind kind : KafkaService.Kind.values()) {
            if (!services.listServices(kind).isEmpty()) {
                report(
                        Finding.Severity.WARNING,
                        kind.displayName(),
                        "It moves, but would start without its state if that is in these topics, which stay",
                        staying.stream()
                                .map(name -> new TopicDefinition(name, 1, 1, Map.of("cleanup.policy", "compact")))
                                .filter(topic -> topic.isServiceTopic()
                                        && topic.isConnectStateTopic() == (kind == KafkaService.Kind.CONNECT))
                                .map(TopicDefinition::name),
                        "Add them to target.topics, or leave the service out of target.groups and target.services.");
            }
        }
    }

    private void checkGroups(List<GroupState> consumers, Set<String> allNames) {
        Set<String> waived =
                migration.nodes().cluster().target().orElseThrow().waivers().keySet();
        SpanningGroups.list(part, consumers)
                .forEach(
                        group -> findings.add(
                                new Finding(
                                        waived.contains(group.name())
                                                ? Finding.Severity.WARNING
                                                : Finding.Severity.BLOCKER,
                                        "spanning groups",
                                        group.name() + " " + group.detail() + ".",
                                        "Select it together with all of its topics, or delete its offsets for topics that it no longer reads. If it may lose its place, list it in target.waivers.")));
        Set<String> known = consumers.stream().map(GroupState::name).collect(Collectors.toSet());
        report(
                Finding.Severity.WARNING,
                "target.groups",
                "These groups stay, and Convoy cannot see which topics they use",
                allNames.stream().filter(name -> !known.contains(name) && !part.hasGroup(name, Set.of())),
                "Ask their owners. To move one, include it and all other moving groups in target.groups.");
    }

    private void report(
            Finding.Severity severity, String subject, String message, Stream<String> names, String remedy) {
        List<String> found = names.toList();
        if (!found.isEmpty()) {
            findings.add(new Finding(
                    severity, subject, message + ": " + MigrationBlocker.abbreviateList(found) + ".", remedy));
        }
    }
}

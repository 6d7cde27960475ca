package io.convoy.engine.kafka.services;

import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.model.ServiceGroup;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.engine.kafka.twoclusters.TwoClusterMigration;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import io.convoy.migration.plan.model.PlannedService;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the services (Kafka Connect clusters and schema registries) that must move with a Kafka cluster. It combines
 * those that the inventory lists with those that the cluster's groups and topics reveal.
 */
public final class ServiceFinder {

    /** The default topic and group of Confluent's registry and of Karapace. */
    private static final String SCHEMAS_TOPIC = "_schemas";

    private static final String REGISTRY_GROUP = "schema-registry";

    /** The default topic of Apicurio Registry, whose servers form no group. */
    private static final String APICURIO_TOPIC = "kafkasql-journal";

    private final List<KafkaService> listed;
    private final List<ServiceGroup> groups;
    private final Set<String> topics;
    private final String defaultOwner;

    public ServiceFinder(TwoClusterMigration migration) {
        Cluster cluster = migration.nodes().cluster();
        this.listed = KafkaService.listOf(cluster);
        this.groups = migration
                .sourceState()
                .map(TwoClusterMigration.SourceState::serviceGroups)
                .orElse(List.of());
        this.topics = migration.topics().stream().map(TopicDefinition::name).collect(Collectors.toSet());
        this.defaultOwner =
                cluster.owner().team().or(() -> cluster.owner().contact()).orElse("the operator");
    }

    /** Returns the services of one kind, sorted by name. */
    public List<PlannedService> listServices(KafkaService.Kind kind) {
        Map<String, KafkaService.Kind> kinds = new TreeMap<>();
        listed.forEach(service -> kinds.put(service.name(), service.kind()));
        groups.forEach(group -> kinds.put(group.name(), group.kind()));
        if (!kinds.containsValue(KafkaService.Kind.SCHEMA_REGISTRY)) {
            Stream.of(SCHEMAS_TOPIC, APICURIO_TOPIC)
                    .filter(topics::contains)
                    .forEach(topic -> kinds.put(topic, KafkaService.Kind.SCHEMA_REGISTRY));
        }
        List<String> names =
                kinds.keySet().stream().filter(name -> kinds.get(name) == kind).toList();
        return names.stream()
                .map(name -> new PlannedService(
                        kind,
                        name,
                        findListed(name).flatMap(KafkaService::owner).orElse(defaultOwner),
                        findGroup(name).isPresent(),
                        kind == KafkaService.Kind.SCHEMA_REGISTRY
                                ? findSchemasTopic(name, names.size())
                                : Optional.empty()))
                .toList();
    }

    /**
     * Returns the topic in which a registry stores its schemas, if it is known. Kafka does not reveal which registry
     * writes to which topic, so {@code _schemas} is assumed only if the registry is the only one or has a default name.
     */
    private Optional<String> findSchemasTopic(String name, int registryCount) {
        return Optional.of(SCHEMAS_TOPIC)
                .filter(topics::contains)
                .filter(topic -> registryCount == 1 || name.equals(REGISTRY_GROUP) || name.equals(topic));
    }

    /** Returns one finding for each service, which tells the plan's reviewer who owns it and what Convoy can check. */
    public List<Finding> listFindings() {
        return Arrays.stream(KafkaService.Kind.values())
                .flatMap(kind -> listServices(kind).stream())
                .map(this::toFinding)
                .toList();
    }

    private Finding toFinding(PlannedService service) {
        String subject = service.kind().displayName();
        String found = "The " + service.describe()
                + findGroup(service.name())
                        .map(group -> " runs on " + MigrationBlocker.abbreviateList(group.memberHosts()))
                        .orElse(" has no running group of this name")
                + ". Its owner, " + service.owner() + ", stops and moves it when the run asks.  ";
        boolean isConnect = service.kind() == KafkaService.Kind.CONNECT;
        if (findListed(service.name()).flatMap(KafkaService::url).isPresent()) {
            return new Finding(
                    Severity.NOTE,
                    subject,
                    found + "Convoy compares its " + (isConnect ? "connectors" : "schema ids") + " through its API.",
                    "Tell its owner when the move is due.");
        }
        String check = isConnect
                ? "Convoy cannot compare its connectors."
                : service.schemasTopic()
                        .map(topic -> "Convoy compares the schema ids in the topic " + topic
                                + ", but not what the registry serves.")
                        .orElse("Convoy cannot compare its schema ids, so its owner must confirm them.");
        return new Finding(
                Severity.WARNING,
                subject,
                found + check,
                "List it in target.services with its owner and url, under the name " + service.name() + " and the kind "
                        + service.kind().word() + ".");
    }

    private Optional<KafkaService> findListed(String name) {
        return listed.stream().filter(service -> service.name().equals(name)).findFirst();
    }

    private Optional<ServiceGroup> findGroup(String name) {
        return groups.stream().filter(group -> group.name().equals(name)).findFirst();
    }
}

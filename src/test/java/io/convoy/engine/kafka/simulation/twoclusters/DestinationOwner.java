package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.engine.kafka.connection.Acls;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.search.Invariant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Prepares topics in an existing destination, and grants the rights that Convoy exports or cannot read. */
final class DestinationOwner {
    private final Estate estate;
    private final Setup.Manager manager;
    private Optional<String> forbiddenChange = Optional.empty();

    DestinationOwner(Estate estate) {
        this.estate = estate;
        this.manager = estate.options.setup().destination();
        if (declaresTopics()) {
            estate.destination.createTopic(Estate.ORDERS, 2, estate.options.brokers(), Map.of());
            estate.destination.createTopic(Estate.PROFILES, 1, estate.options.brokers(), Map.of());
        }
        if (manager == Setup.Manager.STRIMZI) {
            estate.destination
                    .brokers
                    .values()
                    .forEach(broker -> broker.settings = Map.of(
                            "listeners",
                            "REPLICATION-9091://:9091",
                            "listener.security.protocol.map",
                            "REPLICATION-9091:SSL"));
        }
    }

    private boolean declaresTopics() {
        return manager == Setup.Manager.TERRAFORM || manager == Setup.Manager.STRIMZI;
    }

    private boolean grantsRights() {
        return manager == Setup.Manager.IAM || manager == Setup.Manager.STRIMZI;
    }

    void begin(ConvoyLink link) {
        link.observeChanges(change -> {
            if ((grantsRights() && change.contains("acl:"))
                    || (declaresTopics() && change.matches("deletes (orders|profiles) .*"))) {
                forbiddenChange = Optional.of(change);
            }
        });
    }

    /** Grants what the table in the run's evidence lists. Later rules come as objections. */
    void applyExport(RunNotes notes) {
        notes.listMeasurements().stream()
                .filter(table -> table.title().startsWith("Rules for"))
                .flatMap(table -> table.rows().stream())
                .forEach(rule -> estate.destination.authorizer.acls.add(Authorizer.createAcl(
                        rule.get(0),
                        AclPermissionType.valueOf(rule.get(1)),
                        AclOperation.valueOf(rule.get(2)),
                        rule.get(5))));
    }

    /** A source without ACLs has policies, which the plan leaves to their owner. */
    void copyUnlistedRights() {
        if (estate.source.service.findRefusal("describeAcls").isPresent()) {
            Set<AclBinding> acls = estate.destination.authorizer.acls;
            acls.clear();
            estate.listMovedTopics()
                    .map(topic -> new ResourcePattern(ResourceType.TOPIC, topic.name, PatternType.LITERAL))
                    .forEach(topic -> estate.source.authorizer.acls.stream()
                            .filter(acl -> Acls.covers(acl.pattern(), topic))
                            .forEach(acl -> acls.add(new AclBinding(topic, acl.entry()))));
        }
    }

    void throwIfOverruled() {
        if (forbiddenChange.isPresent()) {
            throw Invariant.PROTECTION.violated("owner-overruled", "Convoy " + forbiddenChange.get());
        }
    }
}

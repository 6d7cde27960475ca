package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.Acls;
import io.convoy.engine.kafka.twoclusters.TenantTopics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Finds in a cluster's ACLs the rights that Convoy's login lacks on resources that do not exist yet. Kafka tells a
 * client neither these rights nor its own principal. The login must be among the principals that may create the topics,
 * so the result is that of the best-equipped one; it is empty if the ACLs name none.
 */
record RequiredRights(Set<AclBinding> acls) {

    private record Right(AclOperation operation, ResourcePattern resource) {

        Right(AclOperation operation, ResourceType type, String name) {
            this(operation, new ResourcePattern(type, name, PatternType.LITERAL));
        }

        boolean isGrantedBy(List<AclBinding> entries) {
            List<AclBinding> matching = entries.stream()
                    .filter(acl ->
                            (acl.entry().operation() == operation || acl.entry().operation() == AclOperation.ALL)
                                    && Acls.covers(acl.pattern(), resource))
                    .filter(acl -> Acls.isGrant(acl) || acl.entry().host().equals("*"))
                    .toList();
            return !matching.isEmpty() && matching.stream().allMatch(Acls::isGrant);
        }

        String describe() {
            return operation + " on " + resource.resourceType() + " " + resource.name();
        }
    }

    List<String> listMissing(List<String> topics, Set<String> groups, Optional<String> mirrorGroup) {
        List<Right> needed = new ArrayList<>();
        // The trial creation has shown DescribeConfigs.
        topics.forEach(topic -> TenantTopics.RIGHTS.stream()
                .filter(operation -> operation != AclOperation.DESCRIBE_CONFIGS)
                .forEach(operation -> needed.add(new Right(operation, ResourceType.TOPIC, topic))));
        groups.forEach(group -> needed.add(new Right(AclOperation.READ, ResourceType.GROUP, group)));
        mirrorGroup.ifPresent(group -> Stream.of(group + "-MirrorSourceConnector-0", "connect-cluster-" + group)
                .forEach(id -> needed.add(new Right(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, id))));
        return streamCreators(topics)
                .map(entries -> needed.stream()
                        .filter(right -> !right.isGrantedBy(entries))
                        .map(Right::describe)
                        .toList())
                .min(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }

    /** Returns whether the ACLs explain why the login may create the topics. */
    boolean hasCreator(List<String> topics) {
        return streamCreators(topics).findAny().isPresent();
    }

    private Stream<List<AclBinding>> streamCreators(List<String> topics) {
        return acls.stream()
                .map(acl -> acl.entry().principal())
                .distinct()
                .sorted()
                .map(this::listEntries)
                .filter(entries ->
                        !topics.isEmpty() && canCreate(topics, entries) && canDescribeConfigs(topics.get(0), entries));
    }

    private List<AclBinding> listEntries(String principal) {
        return acls.stream()
                .filter(acl ->
                        List.of(principal, Acls.EVERY_USER).contains(acl.entry().principal()))
                .toList();
    }

    private static boolean canCreate(List<String> topics, List<AclBinding> entries) {
        return new Right(AclOperation.CREATE, ResourceType.CLUSTER, "kafka-cluster").isGrantedBy(entries)
                || topics.stream().allMatch(topic -> new Right(AclOperation.CREATE, ResourceType.TOPIC, topic)
                        .isGrantedBy(entries));
    }

    private static boolean canDescribeConfigs(String topic, List<AclBinding> entries) {
        return Stream.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS)
                .anyMatch(operation -> new Right(operation, ResourceType.TOPIC, topic).isGrantedBy(entries));
    }
}

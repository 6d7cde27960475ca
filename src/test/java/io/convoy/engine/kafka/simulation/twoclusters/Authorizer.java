package io.convoy.engine.kafka.simulation.twoclusters;

import java.util.LinkedHashSet;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Applies ACLs on topics as Kafka's standard authorizer does. Convoy and MirrorMaker are super users. */
final class Authorizer {

    final Set<AclBinding> acls = new LinkedHashSet<>();

    /** Creates an ACL on a topic, on all topics, or on a prefix such as {@code pii.*}. */
    static AclBinding createAcl(String principal, AclPermissionType permission, AclOperation operation, String topics) {
        ResourcePattern pattern = topics.length() > 1 && topics.endsWith("*")
                ? new ResourcePattern(
                        ResourceType.TOPIC, topics.substring(0, topics.length() - 1), PatternType.PREFIXED)
                : new ResourcePattern(ResourceType.TOPIC, topics, PatternType.LITERAL);
        return new AclBinding(pattern, new AccessControlEntry(principal, "*", operation, permission));
    }

    boolean allows(String principal, AclOperation operation, String topic) {
        boolean isGranted = false;
        for (AclBinding acl : acls) {
            AccessControlEntry entry = acl.entry();
            if (entry.principal().equals(principal)
                    && (entry.operation() == operation || entry.operation() == AclOperation.ALL)
                    && matches(acl.pattern(), topic)) {
                if (entry.permissionType() == AclPermissionType.DENY) {
                    return false;
                }
                isGranted = true;
            }
        }
        return isGranted;
    }

    private static boolean matches(ResourcePattern pattern, String topic) {
        return pattern.patternType() == PatternType.PREFIXED
                ? topic.startsWith(pattern.name())
                : pattern.name().equals("*") || pattern.name().equals(topic);
    }
}

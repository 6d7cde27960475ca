package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.Acls;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** An ACL that allows writing to topics, in a form that a run note can hold. */
record WriteGrant(String principal, String host, boolean allowsAll, boolean prefixed, String name) {

    static Optional<WriteGrant> of(AclBinding acl) {
        AccessControlEntry entry = acl.entry();
        boolean allowsAll = entry.operation() == AclOperation.ALL;
        return Acls.isGrant(acl)
                        && acl.pattern().resourceType() == ResourceType.TOPIC
                        && (allowsAll || entry.operation() == AclOperation.WRITE)
                ? Optional.of(new WriteGrant(
                        entry.principal(),
                        entry.host(),
                        allowsAll,
                        acl.pattern().patternType() == PatternType.PREFIXED,
                        acl.pattern().name()))
                : Optional.empty();
    }

    AclBinding toAcl() {
        return allow(allowsAll ? AclOperation.ALL : AclOperation.WRITE);
    }

    /** Lists ACLs for what this one allows without changing a topic. */
    List<AclBinding> listReadingParts() {
        return allowsAll
                ? List.of(allow(AclOperation.READ), allow(AclOperation.DESCRIBE_CONFIGS))
                : List.of(allow(AclOperation.DESCRIBE));
    }

    WriteGrant narrowTo(String topic) {
        return new WriteGrant(principal, host, allowsAll, false, topic);
    }

    boolean isPattern() {
        return prefixed || name.equals(ResourcePattern.WILDCARD_RESOURCE);
    }

    boolean covers(String topic) {
        return prefixed ? topic.startsWith(name) : isPattern() || name.equals(topic);
    }

    List<String> selectCovered(Set<String> topics) {
        return (isPattern()
                        ? topics.stream().filter(this::covers)
                        : Stream.of(name).filter(topics::contains))
                .toList();
    }

    private AclBinding allow(AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, prefixed ? PatternType.PREFIXED : PatternType.LITERAL),
                new AccessControlEntry(principal, host, operation, AclPermissionType.ALLOW));
    }
}

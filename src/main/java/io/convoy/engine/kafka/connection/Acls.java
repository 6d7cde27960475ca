package io.convoy.engine.kafka.connection;

import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Compares ACLs as Kafka's authorizer applies them. */
public final class Acls {

    public static final String EVERY_USER = "User:*";

    /** A grant of the key also grants the value. A denial implies nothing. */
    private static final Map<AclOperation, AclOperation> IMPLIED = Map.of(
            AclOperation.READ,
            AclOperation.DESCRIBE,
            AclOperation.WRITE,
            AclOperation.DESCRIBE,
            AclOperation.DELETE,
            AclOperation.DESCRIBE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE,
            AclOperation.ALTER_CONFIGS,
            AclOperation.DESCRIBE_CONFIGS);

    private Acls() {}

    /** Returns whether the first ACL denies a request that the second allows. */
    public static boolean limits(AclBinding denial, AclBinding grant) {
        AccessControlEntry denied = denial.entry();
        AccessControlEntry granted = grant.entry();
        return !isGrant(denial)
                && isGrant(grant)
                && overlaps(denied.principal(), granted.principal(), EVERY_USER)
                && overlaps(denied.host(), granted.host(), "*")
                && (overlaps(denied.operation(), granted.operation(), AclOperation.ALL)
                        || denied.operation() == IMPLIED.get(granted.operation()))
                && (covers(denial.pattern(), grant.pattern()) || covers(grant.pattern(), denial.pattern()));
    }

    private static <T> boolean overlaps(T first, T second, T wildcard) {
        return first.equals(second) || first.equals(wildcard) || second.equals(wildcard);
    }

    /** Returns whether the outer pattern matches every name that the inner one matches. */
    public static boolean covers(ResourcePattern outer, ResourcePattern inner) {
        return outer.resourceType() == inner.resourceType()
                && (isWildcard(outer)
                        || outer.equals(inner)
                        || (outer.patternType() == PatternType.PREFIXED
                                && inner.name().startsWith(outer.name())));
    }

    public static boolean isGrant(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.ALLOW;
    }

    public static boolean isWildcard(ResourcePattern pattern) {
        return pattern.patternType() == PatternType.LITERAL && pattern.name().equals(ResourcePattern.WILDCARD_RESOURCE);
    }
}

package io.convoy.engine.kafka.connection;

import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;

/** Compares ACLs as Kafka's authorizer applies them. */
public final class Acls {

    public static final String EVERY_USER = "User:*";

    private Acls() {}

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

package io.convoy.engine.kafka.connection;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The ACLs, quotas and SCRAM users of a cluster.
 *
 * @param acls the ACLs; empty if the cluster has no authorizer and therefore allows everything
 * @param quotas the quota values of each entity, by Kafka's own keys, such as {@code producer_byte_rate} in bytes per
 *     second
 * @param users the names of the SCRAM users; Kafka does not reveal their passwords
 * @param unsupported the names of the features that the cluster's version is too old to describe
 * @param refused the calls that the cluster has refused, so that it may have further rules
 */
public record AccessRules(
        Optional<Set<AclBinding>> acls,
        Map<ClientQuotaEntity, Map<String, Double>> quotas,
        Set<String> users,
        List<String> unsupported,
        List<OptionalCall> refused) {

    public static final String QUOTAS = "quotas";
    public static final String USERS = "SCRAM users";

    private static final Set<AclOperation> READ_OPERATIONS =
            Set.of(AclOperation.READ, AclOperation.DESCRIBE, AclOperation.ALL);

    public AccessRules {
        acls = acls.map(Set::copyOf);
        quotas = Map.copyOf(quotas);
        users = Set.copyOf(users);
        unsupported = List.copyOf(unsupported);
        refused = List.copyOf(refused);
    }

    public AccessRules(
            Optional<Set<AclBinding>> acls,
            Map<ClientQuotaEntity, Map<String, Double>> quotas,
            Set<String> users,
            List<String> unsupported) {
        this(acls, quotas, users, unsupported, List.of());
    }

    /**
     * Creates the rules of a cluster whose Kafka version can report both quotas and SCRAM users. The list {@code
     * unsupported} is therefore empty.
     */
    public AccessRules(
            Optional<Set<AclBinding>> acls, Map<ClientQuotaEntity, Map<String, Double>> quotas, Set<String> users) {
        this(acls, quotas, users, List.of());
    }

    /**
     * Returns these rules with each read ACL on a topic, allowing or denying, duplicated for the topic's mirrored copy,
     * whose name has the given prefix. So are the denials that limit these.
     */
    public AccessRules withMirroredTopicAcls(String prefix) {
        return prefix.isEmpty()
                ? this
                : new AccessRules(
                        acls.map(existing -> Stream.concat(
                                        existing.stream(),
                                        existing.stream()
                                                .filter(acl -> isTopicReadAcl(acl) || limitsTopicReadAcl(acl))
                                                .map(acl -> prefixTopic(acl, prefix)))
                                .collect(Collectors.toSet())),
                        quotas,
                        users,
                        unsupported,
                        refused);
    }

    private boolean limitsTopicReadAcl(AclBinding acl) {
        return !Acls.isGrant(acl)
                && !Acls.isWildcard(acl.pattern())
                && allAcls().stream().anyMatch(grant -> isTopicReadAcl(grant) && Acls.limits(acl, grant));
    }

    private static boolean isTopicReadAcl(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.TOPIC
                && !acl.pattern().name().equals(ResourcePattern.WILDCARD_RESOURCE)
                && READ_OPERATIONS.contains(acl.entry().operation());
    }

    private static AclBinding prefixTopic(AclBinding acl, String prefix) {
        ResourcePattern topic = acl.pattern();
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, prefix + topic.name(), topic.patternType()), acl.entry());
    }

    public Set<AclBinding> allAcls() {
        return acls.orElse(Set.of());
    }
}

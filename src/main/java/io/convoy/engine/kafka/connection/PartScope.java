package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.GroupState;
import io.convoy.inventory.model.SourcePart;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** What a partial move sees of its source. The login needs no rights on the rest. */
final class PartScope extends SourceScope {
    private final SourcePart part;

    PartScope(SourcePart part) {
        this.part = part;
    }

    @Override
    public boolean selectsTopic(String name) {
        return part.topics().matches(name);
    }

    @Override
    public Map<String, ConsumerGroupDescription> describeGroups(List<String> names, TenantAdmin cluster) {
        Predicate<String> isRequired = toGroupNameFilter();
        Map<String, ConsumerGroupDescription> groups = cluster.describeVisibleGroups(
                names.stream().filter(isRequired.negate()).toList());
        groups.putAll(super.describeGroups(names.stream().filter(isRequired).toList(), cluster));
        return groups;
    }

    @Override
    public List<GroupState> selectGroups(List<GroupState> groups) {
        return groups.stream()
                .filter(group -> part.hasGroup(group.name(), group.topics()))
                .map(group -> group.selectTopics(this::selectsTopic))
                .toList();
    }

    @Override
    public Predicate<String> toGroupNameFilter() {
        return group -> part.hasGroup(group, Set.of());
    }

    /** Leaves out the principals that may use only topics that stay, and the throttles of the other parts' moves. */
    @Override
    public AccessRules readRules(TenantAdmin cluster) {
        AccessRules rules = super.readRules(cluster);
        Set<String> staying = listStayingPrincipals(rules.allAcls());
        Map<ClientQuotaEntity, Map<String, Double>> quotas = new HashMap<>(rules.quotas());
        quotas.keySet().removeIf(MirrorQuotas::isMirrorQuota);
        return new AccessRules(
                rules.acls().map(acls -> acls.stream()
                        .filter(acl -> !Acls.isGrant(acl)
                                || !staying.contains(acl.entry().principal())
                                || mayProtectMovedResource(acl))
                        .collect(Collectors.toSet())),
                quotas,
                rules.users().stream()
                        .filter(user -> !staying.contains("User:" + user))
                        .collect(Collectors.toSet()),
                rules.unsupported(),
                rules.refused());
    }

    /** With {@code allow.everyone.if.no.acl.found}, a resource that loses its last grant is open to everyone. */
    private static boolean mayProtectMovedResource(AclBinding acl) {
        return acl.pattern().resourceType() == ResourceType.CLUSTER || Acls.isWildcard(acl.pattern());
    }

    private Set<String> listStayingPrincipals(Set<AclBinding> acls) {
        Set<String> moving = new HashSet<>();
        Set<String> staying = new HashSet<>();
        for (AclBinding acl : acls) {
            ResourcePattern pattern = acl.pattern();
            if (Acls.isGrant(acl) && pattern.resourceType() == ResourceType.TOPIC) {
                String topics = pattern.name() + (pattern.patternType() == PatternType.PREFIXED ? "*" : "");
                (part.topics().overlaps(topics) ? moving : staying)
                        .add(acl.entry().principal());
            }
        }
        staying.removeAll(moving);
        staying.remove(Acls.EVERY_USER);
        return moving.contains(Acls.EVERY_USER) ? Set.of() : staying;
    }
}

package io.convoy.engine.kafka.twoclusters;

import static io.convoy.engine.kafka.connection.Acls.EVERY_USER;
import static io.convoy.engine.kafka.connection.Acls.covers;
import static io.convoy.engine.kafka.connection.Acls.isGrant;
import static io.convoy.engine.kafka.connection.Acls.isWildcard;

import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.Acls;
import io.convoy.engine.kafka.connection.ClientIdentities;
import io.convoy.engine.kafka.connection.OptionalCall;
import io.convoy.engine.kafka.connection.OwnedTopics;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Translates the source's ACLs for a cluster that has other tenants. Each ACL, allowing or denying, is cut down to the
 * names that belong to the move:
 *
 * <ul>
 * <li>the moved topics, groups and transactional ids, each by its full name;
 * <li>the target's reserved prefixes;
 * <li>the names and prefixes of groups and transactional ids in the source's grants, unless another tenant uses a
 *     matching one. Clients generate such names, so no list of them is complete.
 * </ul>
 *
 * ACLs on other resources, such as the cluster, are dropped. So are grants to every user, unless that principal is mapped.
 */
public final class TenantAcls {

    private final ExistingTarget target;
    private final Set<AclBinding> sourceAcls;
    private final Set<ResourcePattern> ownNames = new HashSet<>();
    private final Set<ResourcePattern> ownPrefixes = new HashSet<>();

    public TenantAcls(
            ExistingTarget target,
            Set<AclBinding> sourceAcls,
            Collection<String> topics,
            ClientIdentities moved,
            ClientIdentities foreign) {
        this.target = target;
        this.sourceAcls = sourceAcls;
        addNames(ResourceType.TOPIC, topics);
        addNames(ResourceType.GROUP, moved.without(foreign).groups());
        addNames(ResourceType.TRANSACTIONAL_ID, moved.without(foreign).transactionalIds());
        addUncontestedPatterns(ResourceType.GROUP, foreign.groups());
        addUncontestedPatterns(ResourceType.TRANSACTIONAL_ID, foreign.transactionalIds());
    }

    /** Returns the rules that a run's existing destination must have. SCRAM users count only if it lists any. */
    static AccessRules translateRules(
            AccessRules source, AccessRules destination, ExistingTarget target, RunNotes notes) {
        return new AccessRules(
                source.acls().map(acls -> ofRun(target, acls, notes).translateAll()),
                Map.of(),
                destination.users().isEmpty()
                        ? Set.of()
                        : source.users().stream()
                                .map(user -> target.mapPrincipal("User:" + user).replaceFirst("^\\w+:", ""))
                                .collect(Collectors.toSet()),
                List.of(),
                source.refused().stream().filter(OptionalCall.ACLS::equals).toList());
    }

    static TenantAcls ofRun(ExistingTarget target, Set<AclBinding> sourceAcls, RunNotes notes) {
        return new TenantAcls(
                target,
                sourceAcls,
                OwnedTopics.load(notes).listUserTopics(),
                ClientIdentities.loadMoved(notes),
                ClientIdentities.findForeign(notes).orElse(ClientIdentities.NONE));
    }

    private void addNames(ResourceType type, Collection<String> names) {
        // A client may call its group "*", which as an ACL would match every group.
        names.stream()
                .filter(name -> !name.isEmpty())
                .map(name -> new ResourcePattern(type, name, PatternType.LITERAL))
                .filter(name -> !isWildcard(name))
                .forEach(ownNames::add);
        target.reservedPrefixes()
                .forEach(prefix -> ownPrefixes.add(new ResourcePattern(type, prefix, PatternType.PREFIXED)));
    }

    private void addUncontestedPatterns(ResourceType type, Set<String> foreignNames) {
        sourceAcls.stream()
                .filter(Acls::isGrant)
                .map(AclBinding::pattern)
                .distinct()
                .filter(pattern -> pattern.resourceType() == type && !isWildcard(pattern))
                .filter(pattern -> foreignNames.stream()
                        .noneMatch(name -> covers(pattern, new ResourcePattern(type, name, PatternType.LITERAL))))
                .forEach(pattern ->
                        (pattern.patternType() == PatternType.PREFIXED ? ownPrefixes : ownNames).add(pattern));
    }

    public Set<AclBinding> translateAll() {
        return sourceAcls.stream().flatMap(acl -> translate(acl).stream()).collect(Collectors.toSet());
    }

    /** Returns the ACLs that take the place of one ACL of the source, which may be none. */
    public List<AclBinding> translate(AclBinding acl) {
        if (isUnmappedPublicGrant(acl)) {
            return List.of();
        }
        AccessControlEntry entry = acl.entry();
        // A denial for every user would also bind Convoy and the cluster's owner, so it goes to the moved principals.
        Stream<String> principals = !isGrant(acl) && entry.principal().equals(EVERY_USER)
                ? sourceAcls.stream()
                        .filter(other -> isGrant(other) && !isUnmappedPublicGrant(other))
                        .map(other -> other.entry().principal())
                : Stream.of(entry.principal());
        return principals
                .map(target::mapPrincipal)
                .distinct()
                .map(principal ->
                        new AccessControlEntry(principal, entry.host(), entry.operation(), entry.permissionType()))
                .flatMap(mapped -> narrow(acl.pattern()).map(pattern -> new AclBinding(pattern, mapped)))
                .toList();
    }

    public boolean isUnmappedPublicGrant(AclBinding acl) {
        return isGrant(acl)
                && acl.entry().principal().equals(EVERY_USER)
                && !target.principals().containsKey(EVERY_USER);
    }

    private Stream<ResourcePattern> narrow(ResourcePattern pattern) {
        if (belongsToMove(pattern)) {
            return Stream.of(pattern);
        }
        return Stream.concat(
                ownPrefixes.stream().filter(prefix -> covers(pattern, prefix)),
                ownNames.stream().filter(name -> covers(pattern, name) && !isWithinOwnPrefix(name)));
    }

    boolean belongsToMove(ResourcePattern pattern) {
        return ownNames.contains(pattern) || isWithinOwnPrefix(pattern);
    }

    private boolean isWithinOwnPrefix(ResourcePattern pattern) {
        return !isWildcard(pattern) && ownPrefixes.stream().anyMatch(prefix -> covers(prefix, pattern));
    }

    public static String describe(AclBinding acl) {
        return new AccessEntry.Acl(acl).name();
    }
}

package io.convoy.engine.kafka.existing;

import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.Acls;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.engine.kafka.twoclusters.TenantAcls;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.migration.plan.model.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Tells a plan's reviewer how the clients' rights in an existing destination will differ from those in the source. */
final class TenantAccessFindings {

    private final List<Finding> findings = new ArrayList<>();

    private TenantAccessFindings() {}

    static List<Finding> of(
            ExistingTarget target, TenantAcls acls, AccessRules source, AccessRules destination, List<String> topics) {
        TenantAccessFindings collector = new TenantAccessFindings();
        collector.checkAcls(acls, source.allAcls());
        collector.checkPrincipals(target, source, destination);
        collector.checkExposure(target, acls.translateAll(), destination, topics);
        if (source.allAcls().isEmpty() || destination.acls().isEmpty()) {
            collector.findings.add(new Finding(
                    Finding.Severity.WARNING,
                    "ACLs",
                    (source.allAcls().isEmpty() ? "The source" : "The destination")
                            + " lists no ACLs, so Convoy grants the clients nothing. It cannot see other rules, such as IAM policies.",
                    "Have the destination's owner grant the clients their rights before they move."));
        }
        collector.warn(
                "quotas",
                "Quotas could limit other tenants, so these are not copied",
                source.quotas().keySet().stream().map(entity -> new TreeMap<>(entity.entries()).toString()),
                "Ask the destination's owner for those that you need.");
        return collector.findings;
    }

    private void checkAcls(TenantAcls acls, Set<AclBinding> sourceAcls) {
        warn(
                "public ACLs",
                "These grants to every user would open the topics to other tenants, and are not copied",
                sourceAcls.stream().filter(acls::isUnmappedPublicGrant).map(TenantAcls::describe),
                "Grant the rights to named principals in the source, or map 'User:*' in target.principals, if need be to itself.");
        warn(
                "dropped ACLs",
                "These ACLs match nothing that moves, or apply to the whole cluster, and are not copied",
                sourceAcls.stream()
                        .filter(acl -> !acls.isUnmappedPublicGrant(acl)
                                && acls.translate(acl).isEmpty())
                        .map(TenantAcls::describe),
                "Ask the destination's owner for those that you need.");
        warn(
                "narrowed ACLs",
                "These wildcard and prefix ACLs are limited to the names that move, and do not cover names that clients invent later",
                sourceAcls.stream()
                        .filter(acl -> acls.translate(acl).stream()
                                .anyMatch(copy -> !copy.pattern().equals(acl.pattern())))
                        .map(TenantAcls::describe),
                "List the prefixes that the destination's owner has given to you in target.reservedPrefixes.");
    }

    private void checkExposure(
            ExistingTarget target, Set<AclBinding> copies, AccessRules destination, List<String> topics) {
        warn(
                "kept prefixes",
                "These grants keep their prefixes, and so cover any group or transactional id of another tenant that Convoy cannot see or that comes later",
                copies.stream()
                        .filter(acl -> Acls.isGrant(acl)
                                && acl.pattern().patternType() == PatternType.PREFIXED
                                && target.reservedPrefixes().stream()
                                        .noneMatch(acl.pattern().name()::startsWith))
                        .map(TenantAcls::describe),
                "Agree on these prefixes with the destination's owner, and list them in target.reservedPrefixes.");
        warn(
                "existing grants",
                "The destination's own ACLs already give these principals rights on moved topics",
                destination.allAcls().stream()
                        .filter(acl -> Acls.isGrant(acl)
                                && topics.stream()
                                        .anyMatch(topic -> Acls.covers(
                                                acl.pattern(),
                                                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL))))
                        .map(acl -> acl.entry().principal())
                        .distinct(),
                "Check that each is Convoy's login or may use your data.");
        if (!copies.isEmpty()
                && destination.acls().isPresent()
                && !new RequiredRights(destination.allAcls()).hasCreator(topics)) {
            findings.add(
                    new Finding(
                            Finding.Severity.WARNING,
                            "lockout",
                            "No ACL gives Convoy's login its rights in the destination. If they come from allow.everyone.if.no.acl.found, the copied ACLs lock Convoy and MirrorMaker out of the moved topics.",
                            "Grant the login its rights by ACLs first, unless it is a super user or has a role or an IAM policy."));
        }
    }

    private void checkPrincipals(ExistingTarget target, AccessRules source, AccessRules destination) {
        Set<String> moved = listPrincipals(source);
        warn(
                "target.principals",
                "The source has no ACL or SCRAM user for these mapped principals",
                target.principals().keySet().stream().filter(principal -> !moved.contains(principal)),
                "Check their spelling.");
        Set<String> known = listPrincipals(destination);
        warn(
                "colliding principals",
                "These principals would get rights on the moved topics, and may belong to another tenant in the destination",
                source.allAcls().stream()
                        .filter(Acls::isGrant)
                        .map(acl -> acl.entry().principal())
                        .distinct()
                        .filter(principal -> known.contains(principal)
                                && !principal.equals(Acls.EVERY_USER)
                                && !target.principals().containsKey(principal)),
                "Map each in target.principals: to its name in the destination, or to itself if it is the same client.");
    }

    private static Set<String> listPrincipals(AccessRules rules) {
        return Stream.concat(
                        rules.allAcls().stream().map(acl -> acl.entry().principal()),
                        rules.users().stream().map(user -> "User:" + user))
                .collect(Collectors.toSet());
    }

    private void warn(String subject, String message, Stream<String> names, String remedy) {
        List<String> sorted = names.sorted().toList();
        if (!sorted.isEmpty()) {
            findings.add(new Finding(
                    Finding.Severity.WARNING,
                    subject,
                    message + ": " + MigrationBlocker.abbreviateList(sorted) + ".",
                    remedy));
        }
    }
}

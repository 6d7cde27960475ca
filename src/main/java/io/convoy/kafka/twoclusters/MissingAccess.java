package io.convoy.kafka.twoclusters;

import io.convoy.kafka.client.AccessRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * The ACLs, quotas and SCRAM users of the source that the destination lacks. Those that exist only in the destination
 * are ignored.
 *
 * @param quotas the quotas that are missing or different
 * @param users the SCRAM users that are missing
 * @param needsAuthorizer whether ACLs are missing and the destination has no authorizer to enforce them
 * @param unreadableRuleTypes the kinds of rules that the source's Kafka version cannot report
 */
record MissingAccess(
        List<AclBinding> acls,
        Map<ClientQuotaEntity, Map<String, Double>> quotas,
        Set<String> users,
        boolean needsAuthorizer,
        List<String> unreadableRuleTypes) {

    static MissingAccess of(AccessRules source, AccessRules destination) {
        List<AclBinding> acls = new ArrayList<>(source.allAcls());
        acls.removeAll(destination.allAcls());
        Set<String> users = new TreeSet<>(source.users());
        users.removeAll(destination.users());
        return new MissingAccess(
                acls,
                source.quotas().entrySet().stream()
                        .filter(quota -> !destination
                                .quotas()
                                .getOrDefault(quota.getKey(), Map.of())
                                .entrySet()
                                .containsAll(quota.getValue().entrySet()))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                users,
                !acls.isEmpty() && destination.acls().isEmpty(),
                source.unsupported());
    }

    /** Returns whether Convoy itself can add any of the ACLs or quotas that the destination cluster lacks. */
    boolean hasAutomaticChanges() {
        return !quotas.isEmpty() || (!acls.isEmpty() && !needsAuthorizer);
    }

    /** Describes what the operator has to add by hand; empty if there is nothing. */
    List<String> listManualActions(String destination) {
        List<String> actions = new ArrayList<>();
        if (needsAuthorizer) {
            actions.add(destination + " has no authorizer, so it would not heed the ACLs of the old cluster ("
                    + acls.size() + "). Set authorizer.class.name on its brokers");
        }
        if (!users.isEmpty()) {
            actions.add("Kafka does not reveal the passwords of these SCRAM users. Create them in " + destination + ": "
                    + String.join(", ", users));
        }
        if (!unreadableRuleTypes.isEmpty()) {
            actions.add("The old cluster's version does not tell its " + String.join(" and ", unreadableRuleTypes)
                    + ". Create those that it has in " + destination + " and confirm this step");
        }
        return actions;
    }
}

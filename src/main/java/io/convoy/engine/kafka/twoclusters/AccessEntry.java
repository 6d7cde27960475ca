package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.Acls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.ResourcePattern;

/** One ACL, quota value or SCRAM user of a cluster. */
sealed interface AccessEntry {

    /** Returns the name, of the form {@code TYPE:NAME}, by which both clusters are compared and a difference is waived. */
    String name();

    /** Returns the name together with the entry's value, if it has one. */
    default String fingerprint() {
        return name();
    }

    /** Returns whether this entry denies a request that the other allows. */
    default boolean limits(AccessEntry other) {
        return this instanceof Acl denial
                && other instanceof Acl grant
                && Acls.limits(denial.binding(), grant.binding());
    }

    record Acl(AclBinding binding) implements AccessEntry {
        @Override
        public String name() {
            AccessControlEntry entry = binding.entry();
            ResourcePattern pattern = binding.pattern();
            return "acl:" + entry.principal() + "/" + entry.permissionType() + "/" + entry.operation() + "/"
                    + pattern.resourceType() + "/" + pattern.patternType() + "/" + pattern.name()
                    + (entry.host().equals("*") ? "" : "@" + entry.host());
        }

        boolean allows() {
            return Acls.isGrant(binding);
        }
    }

    record Quota(ClientQuotaEntity entity, String key, double value) implements AccessEntry {
        @Override
        public String name() {
            return new TreeMap<>(entity.entries())
                    .entrySet().stream()
                            .map(part -> part.getKey() + "=" + Objects.requireNonNullElse(part.getValue(), "<default>"))
                            .collect(Collectors.joining("/", "quota:", "/" + key));
        }

        @Override
        public String fingerprint() {
            return name() + "=" + value;
        }
    }

    record User(String user) implements AccessEntry {
        @Override
        public String name() {
            return "user:" + user;
        }
    }

    /** Returns all entries of a cluster, by name. */
    static Map<String, AccessEntry> listIn(AccessRules rules) {
        List<AccessEntry> entries = new ArrayList<>();
        rules.allAcls().forEach(acl -> entries.add(new Acl(acl)));
        rules.quotas()
                .forEach(
                        (entity, values) -> values.forEach((key, value) -> entries.add(new Quota(entity, key, value))));
        rules.users().forEach(user -> entries.add(new User(user)));
        Map<String, AccessEntry> entriesByName = new TreeMap<>();
        entries.forEach(entry -> entriesByName.put(entry.name(), entry));
        return entriesByName;
    }
}

package io.convoy.kafka.client;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Reads the ACLs, quotas and SCRAM users of a running cluster, and adds ACLs and quotas to it. */
public final class AccessAdmin {

    private final Admin admin;
    private final KafkaLook.Answers answers;

    AccessAdmin(Admin admin, KafkaLook.Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    public AccessRules rules() {
        List<String> untold = new ArrayList<>();
        Map<ClientQuotaEntity, Map<String, Double>> quotas = told(
                "quotas",
                untold,
                () -> answers.of(
                        admin.describeClientQuotas(ClientQuotaFilter.all()).entities(), "asking for quotas"));
        Set<String> users = told(
                        "SCRAM users",
                        untold,
                        () -> answers.of(admin.describeUserScramCredentials().all(), "asking for users"))
                .keySet();
        return new AccessRules(acls(), quotas, users, untold);
    }

    /**
     * Runs the request, or records the feature as unsupported and returns an empty map. Brokers describe quotas from
     * 2.6 on and SCRAM users from 2.7 on, or from 3.5 on with KRaft.
     */
    static <K, V> Map<K, V> told(String what, List<String> untold, Supplier<Map<K, V>> question) {
        try {
            return question.get();
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                untold.add(what);
                return Map.of();
            }
            throw e;
        }
    }

    private Optional<Set<AclBinding>> acls() {
        try {
            return Optional.of(Set.copyOf(
                    answers.of(admin.describeAcls(AclBindingFilter.ANY).values(), "asking for ACLs")));
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof SecurityDisabledException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public void addAcls(Collection<AclBinding> acls) {
        answers.of(admin.createAcls(acls).all(), "adding " + acls.size() + " ACLs");
    }

    /** Sets the given quota values. Quota keys that are not given stay unchanged. */
    public void setQuotas(Map<ClientQuotaEntity, Map<String, Double>> quotas) {
        answers.of(
                admin.alterClientQuotas(quotas.entrySet().stream()
                                .map(quota -> new ClientQuotaAlteration(
                                        quota.getKey(),
                                        quota.getValue().entrySet().stream()
                                                .map(key -> new ClientQuotaAlteration.Op(key.getKey(), key.getValue()))
                                                .toList()))
                                .toList())
                        .all(),
                "setting " + quotas.size() + " quotas");
    }
}

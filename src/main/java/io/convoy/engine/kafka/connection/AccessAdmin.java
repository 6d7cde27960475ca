package io.convoy.engine.kafka.connection;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.model.Batches;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Reads the ACLs, quotas and SCRAM users of a running cluster, and changes its ACLs and quotas. */
public final class AccessAdmin {

    /** A KRaft controller refuses a request that makes more than 10,000 changes. */
    private static final int ACLS_PER_REQUEST = 1_000;

    private final Admin admin;
    private final ClusterStateReader.FutureAwaiter awaiter;

    AccessAdmin(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        this.admin = admin;
        this.awaiter = awaiter;
    }

    public AccessRules readRules() {
        List<String> unsupported = new ArrayList<>();
        Map<ClientQuotaEntity, Map<String, Double>> quotas =
                readIfSupported(AccessRules.QUOTAS, unsupported, this::readQuotas);
        Set<String> users = readUsers(unsupported);
        return new AccessRules(readAcls(), quotas, users, unsupported);
    }

    /** Reads the rules as far as the cluster lists them, and names the calls that it refuses. */
    AccessRules readListedRules() {
        List<String> unsupported = new ArrayList<>();
        List<OptionalCall> refused = new ArrayList<>();
        return new AccessRules(
                attempt(OptionalCall.ACLS, refused, this::readAcls).orElse(Optional.empty()),
                attempt(
                                OptionalCall.QUOTAS,
                                refused,
                                () -> readIfSupported(AccessRules.QUOTAS, unsupported, this::readQuotas))
                        .orElse(Map.of()),
                attempt(OptionalCall.USERS, refused, () -> readUsers(unsupported))
                        .orElse(Set.of()),
                unsupported,
                refused);
    }

    private static <T> Optional<T> attempt(OptionalCall call, List<OptionalCall> refused, Supplier<T> request) {
        Optional<T> result = OptionalCall.attempt(request);
        if (result.isEmpty()) {
            refused.add(call);
        }
        return result;
    }

    private Set<String> readUsers(List<String> unsupported) {
        return readIfSupported(
                        AccessRules.USERS,
                        unsupported,
                        () -> awaiter.await(admin.describeUserScramCredentials().all(), "asking for users"))
                .keySet();
    }

    /**
     * Runs the request. If the brokers are too old for it, adds {@code featureName} to {@code unsupported} and returns
     * an empty map. Describing quotas needs Kafka 2.6; describing SCRAM users needs Kafka 2.7, or 3.5 with KRaft.
     */
    static <K, V> Map<K, V> readIfSupported(String featureName, List<String> unsupported, Supplier<Map<K, V>> request) {
        try {
            return request.get();
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                unsupported.add(featureName);
                return Map.of();
            }
            throw e;
        }
    }

    Map<ClientQuotaEntity, Map<String, Double>> readQuotas() {
        return awaiter.await(admin.describeClientQuotas(ClientQuotaFilter.all()).entities(), "asking for quotas");
    }

    Optional<Set<AclBinding>> readAcls() {
        try {
            return Optional.of(Set.copyOf(
                    awaiter.await(admin.describeAcls(AclBindingFilter.ANY).values(), "asking for ACLs")));
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof SecurityDisabledException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Adds the grants only after all denials have been added. */
    public void addAcls(Collection<AclBinding> acls) {
        splitInOrder(acls, acl -> !Acls.isGrant(acl))
                .forEach(batch -> awaiter.await(admin.createAcls(batch).all(), "adding " + batch.size() + " ACLs"));
    }

    @NeedsNoProof("ACLs and quotas do not affect stored records.")
    public void removeAcls(Collection<AclBinding> acls) {
        splitInOrder(acls, Acls::isGrant)
                .map(batch -> batch.stream().map(AclBinding::toFilter).toList())
                .forEach(batch -> awaiter.await(admin.deleteAcls(batch).all(), "removing " + batch.size() + " ACLs"));
    }

    /** A request can fail for some of its ACLs, so grants and denials never share one. */
    private static Stream<List<AclBinding>> splitInOrder(Collection<AclBinding> acls, Predicate<AclBinding> isFirst) {
        return Stream.of(isFirst, isFirst.negate())
                .flatMap(part -> Batches.split(acls.stream().filter(part).toList(), ACLS_PER_REQUEST).stream());
    }

    @NeedsNoProof("ACLs and quotas do not affect stored records.")
    public void removeQuota(ClientQuotaEntity entity, String key) {
        ClientQuotaAlteration removal =
                new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, null)));
        awaiter.await(admin.alterClientQuotas(List.of(removal)).all(), "removing a quota");
    }

    /** Sets the given quota values. Quota keys that are not given stay unchanged. */
    @NeedsNoProof("ACLs and quotas do not affect stored records.")
    public void setQuotas(Map<ClientQuotaEntity, Map<String, Double>> quotas) {
        awaiter.await(
                admin.alterClientQuotas(quotas.entrySet().stream()
                                .map(quota -> new ClientQuotaAlteration(
                                        quota.getKey(),
                                        quota.getValue().entrySet().stream()
                                                .map(entry ->
                                                        new ClientQuotaAlteration.Op(entry.getKey(), entry.getValue()))
                                                .toList()))
                                .toList())
                        .all(),
                "setting " + quotas.size() + " quotas");
    }
}

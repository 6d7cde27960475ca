package io.convoy.engine.kafka.clients;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.kafka.connection.ClusterStateReader;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.jspecify.annotations.Nullable;

/**
 * Turns the brokers' per-client request metrics on and off. Brokers keep them for all clients as soon as any client id
 * has a quota of any size. Convoy therefore sets a quota on its own client id, which limits no other client.
 */
public final class ClientMetricsQuota {

    private static final String QUOTA_KEY = "request_percentage";

    /**
     * A {@code request_percentage} quota so high that it never throttles, even on a broker with a thousand threads.
     * Convoy also uses this exact value to tell its own quota from one that an administrator has set.
     */
    private static final double UNREACHABLE_LIMIT = 1_000_000;

    private static final ClientQuotaEntity CONVOY_ENTITY =
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, KafkaConnections.CLIENT_ID));

    private final Admin admin;
    private final ClusterStateReader.FutureAwaiter awaiter;

    public ClientMetricsQuota(Admin admin, ClusterStateReader.FutureAwaiter awaiter) {
        this.admin = admin;
        this.awaiter = awaiter;
    }

    /**
     * Turns the brokers' per-client request metrics on or off by setting or removing a dummy quota on Convoy's client
     * id. If an administrator has already set a quota for that client id, it enables the metrics just as well and is
     * left unchanged.
     *
     * @return whether this call has turned the metrics on
     */
    boolean setEnabled(boolean enabled) {
        Optional<Double> currentQuota = readCurrentQuota();
        if (enabled && currentQuota.isEmpty()) {
            alterQuota(UNREACHABLE_LIMIT);
        } else if (!enabled && currentQuota.equals(Optional.of(UNREACHABLE_LIMIT))) {
            alterQuota(null);
        }
        return enabled && currentQuota.isEmpty();
    }

    /** Returns whether Convoy's own quota is set. Brokers older than 2.6 cannot have it. */
    public boolean isSetByConvoy() {
        return isQuota(Optional.of(UNREACHABLE_LIMIT));
    }

    /** Returns whether Convoy's client id has no quota, although the brokers support one. */
    public boolean isMissing() {
        return isQuota(Optional.empty());
    }

    private boolean isQuota(Optional<Double> expected) {
        try {
            return readCurrentQuota().equals(expected);
        } catch (UnreachableKafkaException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return false;
            }
            throw e;
        }
    }

    private Optional<Double> readCurrentQuota() {
        ClientQuotaFilter filter = ClientQuotaFilter.containsOnly(
                List.of(ClientQuotaFilterComponent.ofEntity(ClientQuotaEntity.CLIENT_ID, KafkaConnections.CLIENT_ID)));
        Map<ClientQuotaEntity, Map<String, Double>> quotas =
                awaiter.await(admin.describeClientQuotas(filter).entities(), "describing Convoy's quota");
        return Optional.ofNullable(quotas.getOrDefault(CONVOY_ENTITY, Map.of()).get(QUOTA_KEY));
    }

    @NeedsNoProof("ACLs and quotas do not affect stored records.")
    private void alterQuota(@Nullable Double limit) {
        ClientQuotaAlteration change =
                new ClientQuotaAlteration(CONVOY_ENTITY, List.of(new ClientQuotaAlteration.Op(QUOTA_KEY, limit)));
        awaiter.await(admin.alterClientQuotas(List.of(change)).all(), "changing Convoy's quota");
    }

    @Override
    public String toString() {
        return QUOTA_KEY + "=" + readCurrentQuota().map(Object::toString).orElse("none") + " for "
                + KafkaConnections.CLIENT_ID;
    }
}

package io.convoy.kafka.clients;

import io.convoy.kafka.client.KafkaConnections;
import io.convoy.kafka.client.KafkaLook;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.jspecify.annotations.Nullable;

/**
 * Turns the brokers' per-client request metrics on and off. Brokers keep them for all clients as soon as any client id
 * has a quota of any size. Convoy therefore sets a quota on its own client id, which limits no other client.
 */
public final class ClientNaming {

    private static final String KEY = "request_percentage";

    /**
     * A quota that even a broker with a thousand threads cannot reach. Convoy also recognises its own quota by this
     * value.
     */
    private static final double NEVER_REACHED = 1_000_000;

    private static final ClientQuotaEntity CONVOY =
            new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, KafkaConnections.CLIENT_ID));

    private final Admin admin;
    private final KafkaLook.Answers answers;

    public ClientNaming(Admin admin, KafkaLook.Answers answers) {
        this.admin = admin;
        this.answers = answers;
    }

    /**
     * Sets or removes Convoy's quota. A quota that an administrator has set for Convoy's client id serves the same
     * purpose and is left unchanged.
     */
    void set(boolean named) {
        Optional<Double> standing = standing();
        if (named && standing.isEmpty()) {
            alter(NEVER_REACHED);
        } else if (!named && standing.equals(Optional.of(NEVER_REACHED))) {
            alter(null);
        }
    }

    private Optional<Double> standing() {
        ClientQuotaFilter own = ClientQuotaFilter.containsOnly(
                List.of(ClientQuotaFilterComponent.ofEntity(ClientQuotaEntity.CLIENT_ID, KafkaConnections.CLIENT_ID)));
        Map<ClientQuotaEntity, Map<String, Double>> quotas =
                answers.of(admin.describeClientQuotas(own).entities(), "describing Convoy's quota");
        return Optional.ofNullable(quotas.getOrDefault(CONVOY, Map.of()).get(KEY));
    }

    private void alter(@Nullable Double limit) {
        ClientQuotaAlteration change =
                new ClientQuotaAlteration(CONVOY, List.of(new ClientQuotaAlteration.Op(KEY, limit)));
        answers.of(admin.alterClientQuotas(List.of(change)).all(), "changing Convoy's quota");
    }

    @Override
    public String toString() {
        return KEY + "=" + standing().map(Object::toString).orElse("none") + " for " + KafkaConnections.CLIENT_ID;
    }
}

package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.MigrationNodes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * The source's quotas on the consumers of one MirrorMaker. Each task has its own client id. A quota names that id and the default user, so it
 * limits no other client, and only a quota of the login's own user takes precedence.
 */
public record MirrorQuotas(MigrationNodes nodes) {
    private static final String TASK_INFIX = "|MirrorSourceConnector-";
    private static final String KEY = "consumer_byte_rate";

    /** Brokers never deliver a batch that exceeds ten seconds of the quota, and a batch has up to 1 MiB by default. */
    private static final long MIN_TASK_RATE = 128 << 10;

    /** Divides each broker's rate among the tasks, or removes the quotas if there is no rate. */
    public void apply(AccessAdmin source, Optional<Long> bytesPerSecond, int tasks) {
        Map<ClientQuotaEntity, Map<String, Double>> desired = new LinkedHashMap<>();
        bytesPerSecond.map(rate -> Math.max(MIN_TASK_RATE, rate / tasks)).ifPresent(rate -> IntStream.range(0, tasks)
                .forEach(task -> desired.put(toEntity(task), Map.of(KEY, rate.doubleValue()))));
        Map<ClientQuotaEntity, Map<String, Double>> actual = source.readQuotas();
        actual.keySet().stream()
                .filter(entity -> isOwn(entity) && !desired.containsKey(entity))
                .forEach(entity -> source.removeQuota(entity, KEY));
        if (!actual.entrySet().containsAll(desired.entrySet())) {
            source.setQuotas(desired);
        }
    }

    /** Returns the source's rules without these quotas, which the destination does not need. */
    public AccessRules removeFrom(AccessRules rules) {
        Map<ClientQuotaEntity, Map<String, Double>> others = new HashMap<>(rules.quotas());
        others.keySet().removeIf(this::isOwn);
        return new AccessRules(rules.acls(), others, rules.users(), rules.unsupported(), rules.refused());
    }

    /** Returns whether the quota throttles the MirrorMaker of any move. */
    static boolean isMirrorQuota(ClientQuotaEntity entity) {
        return String.valueOf(entity.entries().get(ClientQuotaEntity.CLIENT_ID)).contains(TASK_INFIX);
    }

    private boolean isOwn(ClientQuotaEntity entity) {
        Map<String, String> entries = entity.entries();
        return entries.containsKey(ClientQuotaEntity.USER)
                && entries.get(ClientQuotaEntity.USER) == null
                && String.valueOf(entries.get(ClientQuotaEntity.CLIENT_ID)).startsWith(clientIdPrefix());
    }

    private ClientQuotaEntity toEntity(int task) {
        Map<String, String> entries = new HashMap<>();
        entries.put(ClientQuotaEntity.USER, null);
        entries.put(ClientQuotaEntity.CLIENT_ID, clientIdPrefix() + task + "|replication-consumer");
        return new ClientQuotaEntity(entries);
    }

    private String clientIdPrefix() {
        return nodes.mirrorAlias() + "->" + nodes.destination().name() + TASK_INFIX;
    }
}

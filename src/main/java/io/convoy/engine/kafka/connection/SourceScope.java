package io.convoy.engine.kafka.connection;

import io.convoy.engine.kafka.model.KafkaView;
import java.util.Optional;
import java.util.function.Supplier;

/** A cluster that is left for another one. It may be a managed service, which refuses some calls. */
class SourceScope implements ClusterScope {

    @Override
    public <T> Optional<T> attempt(Supplier<T> call) {
        return OptionalCall.attempt(call);
    }

    @Override
    public KafkaView readState(ClusterStateReader reader) {
        return reader.readSourceState(this::selectsTopic);
    }

    @Override
    public AccessRules readRules(TenantAdmin cluster) {
        return new AccessAdmin(cluster.admin(), cluster.awaiter()).readListedRules();
    }
}

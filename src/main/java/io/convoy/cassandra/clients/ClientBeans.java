package io.convoy.cassandra.clients;

import io.convoy.cassandra.model.KnownTools;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Produces the {@link KnownTools} that planning and the client checks share. */
@Singleton
final class ClientBeans {

    @Produces
    @Singleton
    KnownTools knownTools(ToolSettings settings) {
        return new KnownTools(settings.clients(), settings.keyspaces());
    }
}

package io.convoy.cassandra.clients;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** How long Convoy waits for clients. */
@ConfigMapping(prefix = "convoy.cassandra.clients")
interface ClientSettings {

    /** How long a driver may take to try a node again that has refused its login. The default of gocql is 60 seconds. */
    @WithDefault("70s")
    Duration reconnectWait();
}

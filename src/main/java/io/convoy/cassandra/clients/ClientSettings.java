package io.convoy.cassandra.clients;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The settings of the checks for Cassandra clients. */
@ConfigMapping(prefix = "convoy.cassandra.clients")
interface ClientSettings {

    /**
     * The maximum time that a driver takes to retry a node that refused its login. The default of gocql is 60 seconds.
     */
    @WithDefault("70s")
    Duration reconnectWait();
}

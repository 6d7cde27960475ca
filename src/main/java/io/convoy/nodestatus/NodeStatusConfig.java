package io.convoy.nodestatus;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The settings for monitoring the status of nodes. */
@ConfigMapping(prefix = "convoy.node-status")
interface NodeStatusConfig {

    /** How long an observation may be relied on. */
    @WithDefault("15s")
    Duration timeToLive();

    /** How long a request waits for a probe if the cluster has no fresh observation. */
    @WithDefault("3s")
    Duration firstLook();

    /** How long a cluster stays monitored after its status was last requested. */
    @WithDefault("5m")
    Duration watchedAfterAsking();

    /** How often Convoy checks the database for changes to the status of requested clusters. */
    @WithDefault("20ms")
    Duration feedEvery();

    /** The maximum number of clusters that are probed at the same time. */
    @WithDefault("32")
    int looksAtOnce();
}

package io.convoy.migration.nodestatus;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The settings for monitoring the status of nodes. */
@ConfigMapping(prefix = "convoy.node-status")
interface NodeStatusConfig {

    /** How long the result of probing a cluster's nodes may be relied on. */
    @WithDefault("15s")
    Duration timeToLive();

    /**
     * How long a status request waits for a new probe of the cluster if the last probe's result has expired or there is
     * none.
     */
    @WithDefault("${convoy.node-status.first-look}")
    Duration probeWait();

    /** An alias of {@code probe-wait}. */
    @WithDefault("12s")
    Duration firstLook();

    /** How long a cluster stays monitored after its status was last requested. */
    @WithDefault("5m")
    Duration watchedAfterAsking();

    /** How often Convoy checks the database for changes to the statuses for which long polls and streams wait. */
    @WithDefault("20ms")
    Duration feedEvery();

    /** The maximum number of clusters that are probed at the same time. */
    @WithDefault("${convoy.node-status.looks-at-once}")
    int maxConcurrentProbes();

    /** An alias of {@code max-concurrent-probes}. */
    @WithDefault("32")
    int looksAtOnce();

    /** The interval between reads of the nodes' status. Of more than 32 clusters that are not migrating, half are read each time. */
    @WithDefault("2s")
    String every();
}

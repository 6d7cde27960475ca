package io.convoy.execution.watch;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/** The configuration of the drift checks on clusters with active runs. */
@ConfigMapping(prefix = "convoy.execution.watch")
interface DriftCheckSettings {

    /** The regular interval between two checks of a cluster. */
    @WithDefault("1m")
    Duration every();

    /**
     * The delay before a newly found difference is checked again. It is also the minimum interval between two checks.
     */
    @WithDefault("10s")
    Duration again();

    /** The maximum duration of a check. The result of a slower check is discarded as stale. */
    @WithDefault("20s")
    Duration longest();

    /** The maximum number of checks that this instance runs concurrently. */
    @WithDefault("16")
    int looksAtOnce();
}

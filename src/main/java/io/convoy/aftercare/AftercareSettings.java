package io.convoy.aftercare;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The settings of the aftercare that follows a migration. */
@ConfigMapping(prefix = "convoy.aftercare")
public interface AftercareSettings {

    /** The interval at which Convoy looks for aftercare items that need a poll, or {@code off}. */
    @WithDefault("2s")
    String every();
}

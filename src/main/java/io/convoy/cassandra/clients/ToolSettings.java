package io.convoy.cassandra.clients;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.util.List;

/** Tools that work for a cluster, and are no clients that a migration has to wait for. */
@ConfigMapping(prefix = "convoy.cassandra.tools")
interface ToolSettings {

    /** Names of their users or applications; {@code *} stands for anything. */
    @WithDefault("reaper,*-reaper,medusa,*-medusa,*exporter*")
    List<String> clients();

    /** Keyspaces that they keep for themselves. */
    @WithDefault("reaper_db")
    List<String> keyspaces();
}

package io.convoy.inventory.store;

import io.quarkus.runtime.configuration.MemorySize;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/** The server's settings for inventory imports. */
@ConfigMapping(prefix = "convoy.inventory")
interface InventoryConfig {

    /** The maximum size of an imported file. The default is enough for roughly ten thousand clusters. */
    @WithDefault("16M")
    MemorySize maxFileSize();
}

/**
 * Stores the imported clusters and applies new imports to them. The entry points are {@link InventoryStore} and {@link
 * StoredCluster}.
 */
@NullMarked
package io.convoy.inventory.store;

import org.jspecify.annotations.NullMarked;

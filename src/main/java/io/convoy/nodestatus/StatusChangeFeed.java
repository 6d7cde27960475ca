package io.convoy.nodestatus;

import io.convoy.base.ClusterName;
import io.convoy.hooks.permits.SchemaPermissions;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.nodestatus.StatusStore.StatusHeader;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out cheaply whether stored statuses have changed. Most calls read a single token for the whole fleet. It is not
 * thread-safe, because only the cache's polling task uses it.
 */
@Singleton
class StatusChangeFeed {

    /** How soon a new probe that another instance has stored is noticed if it has not changed the status. */
    private static final long HEADER_INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

    /** The state of the database at the last poll that read it in full. */
    record Snapshot(
            long inventoryVersion, Map<ClusterName, StatusHeader> headers, Map<ClusterName, String> freezeTokens) {

        /** Returns a token that changes whenever more than the age of the cluster's status may have changed. */
        String tokenOf(ClusterName cluster) {
            StatusHeader header = headers.get(cluster);
            return header == null ? "" : header.version() + " " + freezeTokens.getOrDefault(cluster, "");
        }

        boolean hasNewerProbe(ClusterStatus status) {
            return Optional.ofNullable(headers.get(status.cluster()))
                    .flatMap(StatusHeader::asOf)
                    .filter(asOf -> asOf.isAfter(status.asOf().orElse(Instant.MIN)))
                    .isPresent();
        }
    }

    private final StatusStore store;
    private final SchemaPermissions permissions;
    private final InventoryStore inventory;

    private Snapshot snapshot = new Snapshot(-1, Map.of(), Map.of());
    private String fleetToken = "";
    private long headersReadAt;

    StatusChangeFeed(StatusStore store, SchemaPermissions permissions, InventoryStore inventory) {
        this.store = store;
        this.permissions = permissions;
        this.inventory = inventory;
    }

    Snapshot poll() {
        String token = store.readChangeToken();
        long now = System.nanoTime();
        if (!token.equals(fleetToken)) {
            snapshot = new Snapshot(inventory.version(), store.readHeaders(), permissions.readChangeTokens());
            fleetToken = token;
            headersReadAt = now;
        } else if (now - headersReadAt > HEADER_INTERVAL_NANOS) {
            snapshot = new Snapshot(snapshot.inventoryVersion(), store.readHeaders(), snapshot.freezeTokens());
            headersReadAt = now;
        }
        return snapshot;
    }
}

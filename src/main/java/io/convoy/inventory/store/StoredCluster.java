package io.convoy.inventory.store;

import io.convoy.base.Digest;
import io.convoy.inventory.model.Cluster;
import java.time.Instant;

/**
 * A cluster with its storage metadata.
 *
 * @param digest the digest of the cluster's document; a plan records it and becomes stale when it changes
 * @param importedAt when the cluster was added or last changed
 */
public record StoredCluster(Cluster cluster, String fleet, Digest digest, Instant importedAt) {}

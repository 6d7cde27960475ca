package io.convoy.migration.provision;

/** The part of a provisioner that changes the seeds of a running Cassandra node. */
public interface SeedUpdater {

    /** Writes the order's setting {@code seeds} into the node's configuration. The node is present once that is done. */
    ProvisionState updateSeeds(NodeOrder order);
}

package io.convoy.migration.provision;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import java.util.Optional;

/**
 * Creates, stops and deletes nodes. Every call reads the current state, performs at most the next missing action and
 * returns quickly, so all calls are idempotent. A node is identified by its cluster and name.
 */
public interface Provisioner {

    /** Returns the node's current state without changing anything. */
    ProvisionState readState(NodeOrder order);

    /** Performs the next action that brings the node closer to running, such as creating or starting it. */
    ProvisionState provide(NodeOrder order);

    /** Starts a stopped node with its existing data, replacing its configuration with the settings in {@code order}. */
    default ProvisionState reconfigure(NodeOrder order) {
        return provide(order);
    }

    /** Stops the node's process and keeps its data, which a rollback may need. */
    ProvisionState stop(NodeOrder order);

    /** Stops the node and deletes it with its data. */
    default ProvisionState retire(NodeOrder order, DeletionProof proof) {
        proof.require(new Deletable.Machine(order.cluster(), order.node()));
        return retireUnchecked(order);
    }

    /** Carries out {@link #retire} once the proof is checked. Only provisioners may call it. */
    ProvisionState retireUnchecked(NodeOrder order);

    /** Returns whether a node is reported as stopped whenever its ports are not open, as during a reboot. */
    default boolean probesOnlyPorts() {
        return false;
    }

    /** Returns the part that updates seeds, if this provisioner has one. */
    default Optional<SeedUpdater> findSeedUpdater() {
        return Optional.empty();
    }

    /** Returns the part that tests connections, if this provisioner has one. */
    default Optional<LinkProber> findLinkProber() {
        return Optional.empty();
    }
}

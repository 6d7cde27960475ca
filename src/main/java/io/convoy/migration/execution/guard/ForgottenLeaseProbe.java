package io.convoy.migration.execution.guard;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.Position;
import java.util.List;

/**
 * Finds temporary settings that a restored run may have made after its backup. Their original values were lost with the
 * database, so only the operator can restore them. A run that continued would store them as the originals.
 */
public interface ForgottenLeaseProbe {

    /** Returns sentences that name such settings and say how to reset them. Throws an exception if the cluster cannot be read. */
    List<String> describeForgottenLeases(Cluster cluster, Position position);

    /** Lists the addresses of the nodes that cannot be read, and whose settings the run has yet to store as the originals. */
    default List<String> listUnreadNodes(Cluster cluster, Position position) {
        return List.of();
    }
}

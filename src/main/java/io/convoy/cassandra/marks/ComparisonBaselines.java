package io.convoy.cassandra.marks;

import io.convoy.base.ClusterName;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the baseline of each successful comparison: the {@link HintLossSnapshot} that was taken when the comparison
 * began.
 */
public interface ComparisonBaselines {

    /** Returns the oldest baseline of these keyspaces, or empty if one of them has none. */
    Optional<HintLossSnapshot> findOldestBaseline(ClusterName cluster, String datacenter, Set<String> keyspaces);

    void saveBaseline(ClusterName cluster, String datacenter, Set<String> keyspaces, HintLossSnapshot snapshot);
}

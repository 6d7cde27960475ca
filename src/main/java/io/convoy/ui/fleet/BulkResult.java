package io.convoy.ui.fleet;

import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.database.DatabaseFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * The result of a bulk action for each cluster.
 *
 * @param ends the error message for each finished cluster, empty on success; clusters without an entry are still being
 *     processed
 */
record BulkResult(List<ClusterName> clusters, Map<ClusterName, Optional<String>> ends) {

    private static final Logger LOG = Logger.getLogger(BulkResult.class);

    /** A cluster for which the action failed, and the reason. */
    record ClusterFailure(ClusterName cluster, String reason) {}

    BulkResult {
        clusters = List.copyOf(clusters);
        ends = Map.copyOf(ends);
    }

    /**
     * Runs the action for one cluster and returns its error message, if any, so that a failure does not stop the other
     * clusters. Database failures are rethrown.
     */
    static Optional<String> runAndCatch(ClusterName cluster, Runnable action) {
        try {
            action.run();
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.of(refusal.detail());
        } catch (RuntimeException failure) {
            if (DatabaseFailure.findIn(failure).isPresent()) {
                throw failure;
            }
            LOG.errorf(failure, "A bulk action failed for %s; it continues with the other clusters", cluster);
            return Optional.of("Internal error: see the server log");
        }
    }

    public List<ClusterName> done() {
        return clusters.stream()
                .filter(cluster ->
                        ends.containsKey(cluster) && ends.get(cluster).isEmpty())
                .toList();
    }

    public List<ClusterFailure> failures() {
        return clusters.stream()
                .flatMap(cluster -> Optional.ofNullable(ends.get(cluster)).flatMap(error -> error).stream()
                        .map(reason -> new ClusterFailure(cluster, reason)))
                .toList();
    }

    public List<ClusterName> underWay() {
        return clusters.stream().filter(cluster -> !ends.containsKey(cluster)).toList();
    }
}

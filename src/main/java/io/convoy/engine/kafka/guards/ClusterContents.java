package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.acls.TopicVisibility;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.connection.TopicLogs;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.run.StepContext;
import java.util.Collection;
import java.util.Set;

/**
 * Read access to one Kafka cluster for the safety checks that run just before brokers or topics are deleted. A failed
 * read always throws an exception, so that it cannot be mistaken for an empty cluster.
 */
interface ClusterContents extends TopicLogs {

    LiveBrokers readBrokers();

    /**
     * Reads which topics in these brokers' log directories are hidden from Convoy. See {@link
     * io.convoy.engine.kafka.acls.AclReader#readVisibility(Collection, Set)}.
     */
    TopicVisibility readVisibility(Collection<Integer> brokers, Set<String> previouslyHidden);

    /** Lists the topics, in an existing destination also those that do not belong to the run. */
    default Set<String> listTopicsOfAllTenants() {
        return readTopicIds().keySet();
    }

    AccessRules readAccessRules();

    /** Creates the {@code ClusterContents} for the Kafka clusters that take part in a migration. */
    interface Factory {

        /** Opens the cluster of a migration in which the new brokers join the same cluster as the old ones. */
        ClusterContents openShared(Cluster cluster);

        /** Opens the source or the destination of a two-cluster migration. */
        ClusterContents openSide(StepContext context, String datacenter);
    }
}

package io.convoy.engine.kafka.connection;

import io.convoy.common.base.Deletable;
import io.convoy.common.base.DeletionProof;
import io.convoy.engine.kafka.model.InternalTopics;
import io.convoy.inventory.model.Cluster;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.errors.UnknownTopicIdException;

/** Deletes topics on one side of a migration. It selects the connection itself, so a proof for the other side is of no use. */
public final class TopicDeleter {

    private final TenantAdmin side;
    private final Deletable subject;

    public TopicDeleter(KafkaConnections connections, Cluster cluster, String datacenter) {
        this.side = connections.getTopicAdminForSide(cluster, datacenter).withAdmin(TenantAdmin::new);
        this.subject = new Deletable.Topics(datacenter);
    }

    public void deleteByName(Collection<String> topics, DeletionProof proof) {
        proof.require(subject);
        side.awaiter().await(side.admin().deleteTopics(topics).all(), "deleting " + topics);
    }

    /**
     * Deletes by id, so that a later topic of the same name is safe. MirrorMaker's own topics need no proof, because they
     * hold no record of an application.
     */
    public void deleteById(List<TopicDescription> topics, DeletionProof proof) {
        if (!topics.stream().map(TopicDescription::name).allMatch(InternalTopics::isMirrorTopic)) {
            proof.require(subject);
        }
        TopicCollection ids = TopicCollection.ofTopicIds(
                topics.stream().map(TopicDescription::topicId).toList());
        side.admin().deleteTopics(ids).topicIdValues().forEach((id, result) -> {
            String action = "deleting the topic with the id " + id;
            if (!(side.findRefusal(result, action).orElse(null) instanceof UnknownTopicIdException)) {
                side.awaiter().await(result, action);
            }
        });
    }
}

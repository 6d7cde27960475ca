package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.servers.KafkaRoute;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates topics in a lab cluster, by default with the brokers' default replication factor. */
final class TopicMaker implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Admin admin;

    TopicMaker(KafkaRoute route) {
        this.admin = route.admin(LIMIT);
    }

    void create(String topic, int partitions) {
        create(new NewTopic(topic, Optional.of(partitions), Optional.empty()));
    }

    /** Creates the topic unless it exists. */
    void create(NewTopic topic) {
        try {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new LabException("Topic " + topic.name() + " could not be made: " + e.getMessage(), e);
            }
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}

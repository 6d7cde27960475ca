package io.convoy.lab.kafkaclients;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.servers.LabKafkaClientFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates topics in a lab cluster, by default with the brokers' default replication factor. */
final class LabTopicCreator implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Admin admin;

    LabTopicCreator(LabKafkaClientFactory clientFactory) {
        this.admin = clientFactory.createAdmin(TIMEOUT);
    }

    void createTopic(String topic, int partitions) {
        createTopic(new NewTopic(topic, Optional.of(partitions), Optional.empty()));
    }

    /** Creates the topic unless it exists. */
    void createTopic(NewTopic topic) {
        try {
            admin.createTopics(List.of(topic)).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new LabException("Topic " + topic.name() + " could not be created: " + e.getMessage(), e);
            }
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}

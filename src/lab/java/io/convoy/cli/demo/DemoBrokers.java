package io.convoy.cli.demo;

import io.convoy.lab.kafkaclients.KafkaTools;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TransactionWitness;
import io.convoy.lab.nodes.KafkaLayout;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The source and target brokers of one of the demo's Kafka clusters.
 *
 * @param source the old brokers, numbered from 1
 * @param target the new brokers, numbered after the old ones
 */
record DemoBrokers(KafkaLayout old, KafkaLayout fresh) {

    /** Creates the topics to which the demo's clients write. */
    void makeTopics(int partitions) {
        KafkaWitness.createTopic(old.bootstrapServers(), partitions);
        TransactionWitness.createTopic(old.bootstrapServers(), partitions);
    }

    DemoUsers use() {
        return DemoKafkaUsers.start(old.bootstrapServers(), fresh.bootstrapServers());
    }

    /**
     * Checks with Kafka's own tools that the retired brokers have no replicas and that no reassignment or throttle
     * remains. Returns the problems found.
     */
    List<String> independentLook(boolean rolledBack) {
        KafkaLayout home = rolledBack ? old : fresh;
        int before = rolledBack ? 0 : old.addresses().size();
        List<Integer> ids = IntStream.rangeClosed(1, home.addresses().size())
                .mapToObj(number -> before + number)
                .toList();
        return KafkaTools.of(home.brokers().version(), home.bootstrapServers()).objections(ids);
    }
}

package io.convoy.cli.demo;

import io.convoy.lab.kafkaclients.KafkaTools;
import io.convoy.lab.kafkaclients.KafkaWitness;
import io.convoy.lab.kafkaclients.TransactionWitness;
import io.convoy.lab.nodes.KafkaLayout;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The brokers that one of the demo's Kafka clusters leaves, and those that it gets.
 *
 * @param old numbered from 1
 * @param fresh numbered behind the old ones
 */
record DemoBrokers(KafkaLayout old, KafkaLayout fresh) {

    /** What its clients write to. */
    void makeTopics(int partitions) {
        KafkaWitness.createTopic(old.bootstrapServers(), partitions);
        TransactionWitness.createTopic(old.bootstrapServers(), partitions);
    }

    DemoUsers use() {
        return DemoKafkaUsers.start(old.bootstrapServers(), fresh.bootstrapServers());
    }

    /** By Kafka's own tools: no replica on the brokers that were to be left, no reassignment, no throttle. */
    List<String> independentLook(boolean rolledBack) {
        KafkaLayout home = rolledBack ? old : fresh;
        int before = rolledBack ? 0 : old.addresses().size();
        List<Integer> ids = IntStream.rangeClosed(1, home.addresses().size())
                .mapToObj(number -> before + number)
                .toList();
        return KafkaTools.of(home.brokers().version(), home.bootstrapServers()).objections(ids);
    }
}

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
record DemoBrokers(KafkaLayout source, KafkaLayout target) {

    /**
     * Creates the topics of the witnesses, the demo's clients that write numbered records and check that none is lost.
     * One of them uses transactions.
     */
    void createWitnessTopics(int partitions) {
        KafkaWitness.createTopic(source.bootstrapServers(), partitions);
        TransactionWitness.createTopic(source.bootstrapServers(), partitions);
    }

    DemoWorkload startWorkload() {
        return KafkaDemoWorkload.start(source.bootstrapServers(), target.bootstrapServers());
    }

    /**
     * Checks with Kafka's own tools that the retired brokers have no replicas and that no reassignment or throttle
     * remains. Returns the problems found.
     */
    List<String> verifyIndependently(boolean rolledBack) {
        KafkaLayout activeLayout = rolledBack ? source : target;
        int idOffset = rolledBack ? 0 : source.addresses().size();
        List<Integer> brokerIds = IntStream.rangeClosed(
                        1, activeLayout.addresses().size())
                .mapToObj(number -> idOffset + number)
                .toList();
        return KafkaTools.of(activeLayout.brokers().version(), activeLayout.bootstrapServers())
                .findMigrationLeftovers(brokerIds);
    }
}

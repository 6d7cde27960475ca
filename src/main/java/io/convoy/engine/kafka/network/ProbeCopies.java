package io.convoy.engine.kafka.network;

import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.MigrationBlocker;
import io.convoy.migration.plan.model.PlannedBroker;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Judges which brokers have copied the probe records. It performs no I/O.
 *
 * @param planned all brokers; each leads the partition with its index
 * @param configurations the settings of the brokers that are not lost
 * @param sizes the bytes of each replica, by broker id and partition
 */
record ProbeCopies(
        List<PlannedBroker> planned,
        Map<BrokerId, BrokerConfiguration> configurations,
        Map<Integer, Map<Integer, Long>> sizes) {

    private static final String REMEDY =
            ". Open the port in the firewalls between them, and check the name, the certificate and the MTU";

    /** With ZooKeeper, a broker learns of its replicas only if the controller can connect to it. */
    Optional<String> describeUninformedBrokers() {
        return join(listPresent()
                .filter(broker -> !sizes.containsKey(broker.id()))
                .map(broker -> "the controller has not reached " + describeEndpoint(broker)));
    }

    /** Returns whether each broker is the preferred leader of its partition, and all others are its followers. */
    boolean hasPlannedReplicas(Map<Integer, TopicPartitionInfo> partitions) {
        List<Integer> present = listPresent().map(PlannedBroker::id).toList();
        return listPresent().allMatch(broker -> {
            List<Integer> replicas = Stream.ofNullable(partitions.get(planned.indexOf(broker)))
                    .flatMap(partition -> partition.replicas().stream())
                    .map(Node::id)
                    .toList();
            return replicas.indexOf(broker.id()) == 0 && replicas.containsAll(present);
        });
    }

    List<Integer> listPartitionsWithWrongLeader(Map<Integer, TopicPartitionInfo> partitions) {
        return listPresent()
                .filter(broker -> Optional.ofNullable(partitions.get(planned.indexOf(broker)))
                        .map(TopicPartitionInfo::leader)
                        .filter(leader -> leader.id() == broker.id())
                        .isEmpty())
                .map(planned::indexOf)
                .toList();
    }

    List<Integer> listEmptyPartitions() {
        return listPresent()
                .filter(broker -> !hasCopy(broker, broker))
                .map(planned::indexOf)
                .toList();
    }

    Optional<String> describeMissingCopies() {
        return join(listPresent().flatMap(leader -> {
            List<String> followers = listPresent()
                    .filter(follower -> !hasCopy(follower, leader))
                    .map(PlannedBroker::node)
                    .toList();
            return followers.isEmpty()
                    ? Stream.empty()
                    : Stream.of(MigrationBlocker.abbreviateList(followers) + " cannot copy from "
                            + describeEndpoint(leader));
        }));
    }

    private boolean hasCopy(PlannedBroker follower, PlannedBroker leader) {
        return sizes.getOrDefault(follower.id(), Map.of()).getOrDefault(planned.indexOf(leader), 0L)
                >= ProbeTopic.RECORD_BYTES;
    }

    private Stream<PlannedBroker> listPresent() {
        return planned.stream().filter(broker -> configurations.containsKey(new BrokerId(broker.id())));
    }

    private String describeEndpoint(PlannedBroker broker) {
        return broker.node()
                + Optional.ofNullable(configurations.get(new BrokerId(broker.id())))
                        .flatMap(BrokerConfiguration::findInterBrokerEndpoint)
                        .map(listener -> " on port " + listener.port() + " (" + listener + ")")
                        .orElse("");
    }

    private static Optional<String> join(Stream<String> problems) {
        return Optional.of(problems.toList())
                .filter(list -> !list.isEmpty())
                .map(list -> MigrationBlocker.abbreviateList(list) + REMEDY);
    }
}

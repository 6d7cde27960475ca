package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.migration.webhook.delivery.Delivery;
import io.convoy.simulation.ConvoyLink;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.VirtualTime;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(OnVirtualTime.class)
class SimulatedRecordsTest extends RecordContract {

    private final RecordCluster cluster = new RecordCluster("old", OFFSETS_RETENTION);
    private final ClusterLink link = new ClusterLink(cluster, new ConvoyLink());

    SimulatedRecordsTest() {
        cluster.brokers.put(1, new Machine("127.48.1.1", "r1", Map.of()));
    }

    @Override
    Admin admin() {
        return link.openAdmin();
    }

    @Override
    Consumer<byte[], byte[]> openConsumer() {
        return link.openConsumer();
    }

    @Override
    void send(TopicPartition partition, Delivery delivery, String key, @Nullable String value) {
        RecordLog log = cluster.getLog(partition);
        Payload payload = Payload.of(key, value);
        switch (delivery) {
            case PLAIN -> log.append(payload, RecordLog.NO_PRODUCER_ID);
            case IDEMPOTENT -> log.append(payload, cluster.allocateId());
            case COMMITTED, ABORTED ->
                log.appendInTransaction(
                        payload, cluster.initTransactions(TRANSACTIONAL_ID), delivery == Delivery.ABORTED);
        }
        cluster.endTransactions();
    }

    @Override
    long joinGroup(String group, TopicPartition partition, Runnable whileJoined) {
        GroupConsumer member = new GroupConsumer(cluster.getOrCreateGroup(group), ClientLibrary.JAVA, Optional.empty());
        long position = member.seek(cluster.getLog(partition), false);
        whileJoined.run();
        member.close();
        return position;
    }

    @Override
    void waitOneSecond() {
        VirtualTime.sleep(1_000);
        cluster.cleanUp();
    }
}

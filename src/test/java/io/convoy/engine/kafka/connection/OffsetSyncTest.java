package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.PartitionId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

class OffsetSyncTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 1);

    @Test
    void theSyncsOfADeletedCopyAreLeftOutOfItsPageAndOfOlderOnes() {
        ProducerRecord<byte[], byte[]> written = OffsetSync.toBeginning("syncs", ORDERS);
        OffsetSync beginning = OffsetSync.parse(new ConsumerRecord<>("syncs", 0, 0, written.key(), written.value()));
        OffsetSync stale = new OffsetSync(ORDERS, 5, 9);
        OffsetSync current = new OffsetSync(ORDERS, 5, 5);
        OffsetSync other = new OffsetSync(new PartitionId("audit", 1), 5, 9);
        Set<PartitionId> begun = new HashSet<>();

        assertThat(OffsetSync.selectCurrent(List.of(stale, other, beginning, current), begun))
                .containsExactly(other, current);
        assertThat(OffsetSync.selectCurrent(List.of(other, stale), begun)).containsExactly(other);
    }
}

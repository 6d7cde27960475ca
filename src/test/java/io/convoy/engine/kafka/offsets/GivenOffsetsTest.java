package io.convoy.engine.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.connection.GroupOffsetAdmin;
import io.convoy.engine.kafka.model.LogSpan;
import io.convoy.engine.kafka.model.PartitionId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class GivenOffsetsTest {
    private static final PartitionId ORDERS = new PartitionId("orders", 0);
    private static final PartitionId AUDIT = new PartitionId("audit", 0);
    private static final Map<PartitionId, LogSpan> LOGS = Map.of(ORDERS, new LogSpan(0, 7), AUDIT, new LogSpan(0, 9));

    private final GivenOffsets given = new GivenOffsets(
            "mail",
            List.of(
                    new GivenOffsets.GivenOffset("orders", 0, 7, "stream time"),
                    new GivenOffsets.GivenOffset("audit", 0, 3, "")));

    @Test
    void aMissingOffsetIsRestoredWithItsMetadata() {
        assertThat(given.selectExpired(group(false, Map.of(AUDIT, new OffsetAndMetadata(3))), LOGS))
                .isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(7, "stream time")));
    }

    @Test
    void aGroupThatRunsOrHasCommittedIsLeftAlone() {
        assertThat(given.selectExpired(group(true, Map.of()), LOGS)).isEmpty();
        assertThat(given.selectExpired(group(false, Map.of(AUDIT, new OffsetAndMetadata(4))), LOGS))
                .isEmpty();
    }

    @Test
    void aDeletedOrShorterLogGetsNoOffset() {
        assertThat(given.selectExpired(group(false, Map.of()), Map.of(ORDERS, new LogSpan(0, 6))))
                .isEmpty();
    }

    private static GroupOffsetAdmin.Group group(boolean isActive, Map<PartitionId, OffsetAndMetadata> offsets) {
        return new GroupOffsetAdmin.Group(isActive, false, Set.of(), offsets);
    }
}

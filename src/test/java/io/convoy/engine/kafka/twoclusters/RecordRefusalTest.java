package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.connection.MirrorFailure;
import io.convoy.engine.kafka.connection.RecordOutline;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.TopicDefinition;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordRefusalTest {

    @ParameterizedTest
    @CsvSource({
        "RecordTooLargeException, 0, max.message.bytes, 1999, 2000",
        "InvalidTimestampException, 0, message.timestamp.before.max.ms, 999, 1000",
        "InvalidTimestampException, 2000, message.timestamp.after.max.ms, 999, 1000",
        "InvalidRecordException, 0, cleanup.policy, compact, delete"
    })
    void theRemedyNamesTheTopicAndItsSettingUntilThatHasChanged(
            String exception, long timestamp, String key, String refusing, String accepting) {
        Instant now = Instant.ofEpochSecond(1);
        RecordRefusal refusal = RecordRefusal.of(new MirrorFailure("task", "", exception + ": no", now))
                .orElseThrow();
        RecordOutline record = new RecordOutline(new PartitionId("scans", 0), 7, 2000, timestamp, false);

        assertThat(refusal.findRemedy(record, new TopicDefinition("scans", 1, 1, Map.of(key, refusing)), now))
                .get()
                .asString()
                .contains("scans", key);
        assertThat(refusal.findRemedy(record, new TopicDefinition("scans", 1, 1, Map.of(key, accepting)), now))
                .isEmpty();
    }
}

package io.convoy.engine.kafka.brokers;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.RunState;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepEffectTest {
    @ParameterizedTest
    @CsvSource({
        "1,FORWARD,present",
        "1,BACK,present",
        "2,FORWARD,",
        "2,BACK,",
        "3,FORWARD,absent",
        "3,BACK,",
        "4,FORWARD,absent",
        "5,FORWARD,"
    })
    void onlyASignAgainstTheRecordedPositionIsReported(
            int step, RunState.Direction direction, @Nullable String reported) {
        StepEffect effect = new StepEffect(
                2,
                4,
                () -> List.of(new Difference("quota", "present", "absent")),
                () -> List.of(new Difference("quota", "absent", "present")));

        assertThat(effect.findContradictions(step, direction))
                .extracting(Difference::found)
                .isEqualTo(Stream.ofNullable(reported).toList());
    }
}

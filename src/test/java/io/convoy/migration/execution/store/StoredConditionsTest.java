package io.convoy.migration.execution.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.condition.RunConditions;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class StoredConditionsTest {

    private final Run run = new Run(
                    new RunId(new UUID(0, 1)),
                    new ClusterName("orders"),
                    "first",
                    1,
                    Digest.of("plan"),
                    new RunState.Running(0),
                    7,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    Actor.CONVOY)
            .withConditions(
                    RunConditions.Source.STEP, List.of(RunCode.NODES_DOWN.toCondition("a is down")), Instant.EPOCH);

    private final RunRow row = new RunRow(run);

    @Test
    void conditionsAreReadWithTheirRun() {
        assertThat(row.toRun()).isEqualTo(run);
    }

    @Test
    void aWriteByAnEarlierReleaseInvalidatesThem() {
        row.epoch++;

        assertThat(row.toRun().conditions()).isEqualTo(RunConditions.NONE);
    }

    @Test
    void aCodeOfALaterReleaseIsKept() {
        row.conditions = String.valueOf(row.conditions).replace("NODES_DOWN", "NEWER");

        assertThat(row.toRun().conditions().list()).extracting(Condition::code).containsExactly("NEWER");
    }

    @Test
    void unreadableConditionsLeaveTheRunReadable() {
        row.conditions = String.valueOf(row.conditions).replace("NEED_PERSON", "NEWER");

        assertThat(row.toRun().conditions()).isEqualTo(RunConditions.NONE);
    }
}

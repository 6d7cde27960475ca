package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.NodeResponses;
import io.convoy.engine.cassandra.nodes.DeliverHintsHandler.QuietPeriod;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepMemory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliverHintsHandlerTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private final StepMemory<QuietPeriod> memory = new StepMemory<>(Optional.empty());

    @Test
    void pendingHintsSilentNodesAndDownNodesAreNamed() {
        NodeResponses<Set<String>> hints =
                new NodeResponses<>(Map.of("127.0.1.1", Set.of("127.0.2.2")), Map.of("127.0.1.2", "no answer"));

        assertThat(DeliverHintsHandler.listObstacles(hints, List.of("127.0.2.3")))
                .containsExactly(
                        "127.0.1.1 still holds hints for 127.0.2.2",
                        "127.0.1.2 does not say whether it holds any (no answer)",
                        "127.0.2.3 is down or cut off");
    }

    @Test
    void theDatacenterMayLeaveAfterAPeriodWithoutHints() {
        assertThat(judge(List.of(), 0)).isInstanceOf(Outcome.Waiting.class);
        assertThat(judge(List.of(), 14)).isInstanceOf(Outcome.Waiting.class);
        assertThat(judge(List.of(), 15)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aNewHintRestartsTheQuietPeriod() {
        judge(List.of(), 0);
        judge(List.of("127.0.2.3 is down"), 20);

        assertThat(judge(List.of(), 40)).isInstanceOf(Outcome.Waiting.class);
        assertThat(judge(List.of(), 70)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aPeriodWithoutPollsDoesNotCountAsQuiet() {
        judge(List.of(), 0);

        assertThat(judge(List.of(), 3600)).isInstanceOf(Outcome.Waiting.class);
        assertThat(judge(List.of(), 3630)).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aRollbackDeliversHintsWithoutWaitingForDeadNodes() {
        NodeResponses<Set<String>> some = new NodeResponses<>(
                Map.of("127.0.2.1", Set.of("127.0.1.1", "127.0.1.2")), Map.of("127.0.2.3", "no answer"));
        NodeResponses<Set<String>> left =
                new NodeResponses<>(Map.of("127.0.2.1", Set.of("127.0.1.2")), Map.of("127.0.2.3", "no answer"));
        List<String> down = List.of("127.0.1.2", "127.0.2.3");

        assertThat(DeliverHintsHandler.evaluateRollback(some, down, memory, NOON)
                        .toString())
                .contains("127.0.2.1 still holds hints for 127.0.1.1")
                .doesNotContain("127.0.1.2", "127.0.2.3");
        DeliverHintsHandler.evaluateRollback(left, down, memory, NOON);
        assertThat(DeliverHintsHandler.evaluateRollback(left, down, memory, NOON.plusSeconds(15)))
                .isInstanceOfSatisfying(Outcome.Done.class, done -> assertThat(done.evidence())
                        .singleElement()
                        .asString()
                        .contains("did not wait for 127.0.1.2, 127.0.2.3 (down)"));
    }

    private Outcome judge(List<String> obstacles, int second) {
        return DeliverHintsHandler.evaluateQuietPeriod(obstacles, memory, NOON.plusSeconds(second));
    }
}

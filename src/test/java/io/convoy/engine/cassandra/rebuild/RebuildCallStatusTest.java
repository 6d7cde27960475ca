package io.convoy.engine.cassandra.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.connection.StreamPlan;
import io.convoy.engine.cassandra.connection.StreamPlan.Status;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.rebuild.RebuildCallStatus.State;
import io.convoy.engine.cassandra.streams.RebuildCall;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RebuildCallStatusTest {

    private static final Instant CLEARED = Instant.parse("2026-01-01T10:00:00Z");
    private static final TokenRange ONE = new TokenRange("0", "10");
    private static final TokenRange TWO = new TokenRange("10", "20");
    private static final OpenRebuildCall CALL =
            new OpenRebuildCall(new RebuildCall("t1", "orders", Map.of("s1", List.of(ONE, TWO))), CLEARED, 0, CLEARED);

    private static final OpenRebuildCall FROM_TWO = new OpenRebuildCall(
            new RebuildCall("t1", "orders", Map.of("s1", List.of(ONE), "s2", List.of(TWO))), CLEARED, 0, CLEARED);

    @Test
    void aCallIsDoneWhenItsStreamSucceededAndEveryRangeIsRecorded() {
        assertThat(state(List.of(stream("s1", Status.SUCCESS, 1)), Set.of(ONE, TWO), false))
                .isEqualTo(State.DONE);
    }

    @Test
    void aSuccessWithoutRecordedRangesIsNotAccepted() {
        assertThat(state(List.of(stream("s1", Status.SUCCESS, 1)), Set.of(ONE), false))
                .isEqualTo(State.LOST);
    }

    @Test
    void rangesRecordedByAnEarlierRebuildAreNotTrusted() {
        assertThat(state(List.of(stream("s1", Status.SUCCESS, -60)), Set.of(ONE, TWO), false))
                .isEqualTo(State.LOST);
        assertThat(state(List.of(), Set.of(ONE, TWO), false)).isEqualTo(State.LOST);
    }

    @Test
    void rangesFromAnotherSourceAreNotTrusted() {
        assertThat(state(List.of(stream("s2", Status.SUCCESS, 1)), Set.of(ONE, TWO), false))
                .isEqualTo(State.LOST);
    }

    @Test
    void aRunningStreamIsFollowedEvenWhenAnotherProcessBeganIt() {
        assertThat(state(List.of(stream("s1", Status.START, 1)), Set.of(), false))
                .isEqualTo(State.RUNNING);
        assertThat(state(List.of(), Set.of(), true)).isEqualTo(State.RUNNING);
    }

    @Test
    void aFailureIsReportedWithTheLineThatGivesItsCause() {
        StreamPlan failed = new StreamPlan(
                UUID.randomUUID(),
                false,
                "Rebuild",
                List.of("s1"),
                Status.FAILURE,
                CLEARED.plusSeconds(1),
                new StreamPlan.ByteCounts(0, 0, 0, 0),
                Optional.of(
                        "Stream failed: \nSession peer /127.0.0.1:7000\njava.lang.RuntimeException: CF 1234 was dropped"
                                + " during streaming\n\tat org.apache.cassandra.X"));

        RebuildCallStatus verdict = RebuildCallStatus.evaluate(CALL, List.of(failed), () -> Set.of(ONE), false);

        assertThat(verdict.state()).isEqualTo(State.FAILED);
        assertThat(verdict.failureCause()).contains("java.lang.RuntimeException: CF 1234 was dropped during streaming");
    }

    @Test
    void aVeryLongFailureMessageIsTruncated() {
        StreamPlan failed = new StreamPlan(
                UUID.randomUUID(),
                false,
                "Rebuild",
                List.of("s1"),
                Status.FAILURE,
                CLEARED.plusSeconds(1),
                new StreamPlan.ByteCounts(0, 0, 0, 0),
                Optional.of("no".repeat(1_000_000)));

        RebuildCallStatus verdict = RebuildCallStatus.evaluate(CALL, List.of(failed), Set::of, false);

        assertThat(verdict.failureCause())
                .hasValueSatisfying(cause -> assertThat(cause).hasSizeLessThan(2_000));
    }

    @Test
    void aCallFromSeveralSourcesIsDoneWhenEachHasSentItsPart() {
        StreamPlan both = stream(List.of("s2", "s1"), Status.SUCCESS, 1);

        assertThat(state(FROM_TWO, List.of(both), Set.of(ONE, TWO))).isEqualTo(State.DONE);
        assertThat(state(FROM_TWO, List.of(stream("s1", Status.SUCCESS, 1)), Set.of(ONE, TWO)))
                .isEqualTo(State.LOST);
        assertThat(state(FROM_TWO, List.of(both, stream("s1", Status.SUCCESS, 9)), Set.of(ONE, TWO)))
                .as("another caller has started a rebuild")
                .isEqualTo(State.LOST);
    }

    @Test
    void rangesFromOtherSourcesAreKeptWhenOneSourceFails() {
        RebuildCallStatus verdict = RebuildCallStatus.evaluate(
                FROM_TWO, List.of(stream("s1", Status.FAILURE, 1)), () -> Set.of(ONE, new TokenRange("7", "8")), false);

        assertThat(verdict.state()).isEqualTo(State.FAILED);
        assertThat(verdict.completedPart()).contains(new RebuildCall("t1", "orders", Map.of("s1", List.of(ONE))));
    }

    @Test
    void withoutAStreamHistoryACallIsDoneOnlyIfExactlyItsRangesAreRecorded() {
        assertThat(withoutHistory(List.of(), Set.of(ONE, TWO), Optional.empty(), -60)
                        .state())
                .isEqualTo(State.DONE);
        assertThat(withoutHistory(List.of(), Set.of(ONE), Optional.empty(), -60).state())
                .isEqualTo(State.LOST);
        assertThat(withoutHistory(List.of(), Set.of(ONE, TWO, new TokenRange("7", "8")), Optional.empty(), -60)
                        .state())
                .as("another rebuild has recorded the ranges")
                .isEqualTo(State.LOST);
        assertThat(withoutHistory(List.of(), Set.of(ONE, TWO), Optional.empty(), 60)
                        .state())
                .as("the node has restarted")
                .isEqualTo(State.LOST);
    }

    @Test
    void withoutAStreamHistoryOnlyAStreamFromTheCallsSourcesIsFollowed() {
        assertThat(withoutHistory(List.of(stream("s2", Status.START, 1)), Set.of(ONE, TWO), Optional.empty(), -60)
                        .state())
                .isEqualTo(State.RUNNING);
        assertThat(withoutHistory(List.of(stream("s3", Status.START, 1)), Set.of(), Optional.empty(), -60)
                        .state())
                .isEqualTo(State.LOST);
    }

    @Test
    void withoutAStreamHistoryARefusedCallGetsNoCreditForRecordedRanges() {
        RebuildCallStatus refused =
                withoutHistory(List.of(), Set.of(ONE, TWO), Optional.of("Node is still rebuilding."), -60);
        RebuildCallStatus broken =
                withoutHistory(List.of(), Set.of(ONE), Optional.of("Error while rebuilding node: Stream failed"), -60);

        assertThat(refused.state()).isEqualTo(State.FAILED);
        assertThat(refused.completedPart()).isEmpty();
        assertThat(broken.state()).isEqualTo(State.FAILED);
        assertThat(broken.completedPart()).contains(new RebuildCall("t1", "orders", Map.of("s1", List.of(ONE))));
    }

    private static RebuildCallStatus withoutHistory(
            List<StreamPlan> running, Set<TokenRange> recorded, Optional<String> error, long nodeStartSeconds) {
        return RebuildCallStatus.evaluateWithoutHistory(
                FROM_TWO, running, () -> recorded, false, error, () -> CLEARED.plusSeconds(nodeStartSeconds));
    }

    private static State state(OpenRebuildCall call, List<StreamPlan> streams, Set<TokenRange> recorded) {
        return RebuildCallStatus.evaluate(call, streams, () -> recorded, false).state();
    }

    private static State state(List<StreamPlan> streams, Set<TokenRange> recorded, boolean underway) {
        return RebuildCallStatus.evaluate(CALL, streams, () -> recorded, underway)
                .state();
    }

    private static StreamPlan stream(String source, Status status, long secondsAfter) {
        return stream(List.of(source), status, secondsAfter);
    }

    private static StreamPlan stream(List<String> sources, Status status, long secondsAfter) {
        return new StreamPlan(
                UUID.randomUUID(),
                false,
                "Rebuild",
                sources,
                status,
                CLEARED.plusSeconds(secondsAfter),
                new StreamPlan.ByteCounts(0, 0, 0, 0),
                Optional.empty());
    }
}

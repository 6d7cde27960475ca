package io.convoy.program.rules.selection;

import io.convoy.common.base.ByteSize;
import java.time.Duration;
import java.util.Optional;

/**
 * What a program states about the pace of its moves. It applies with or without a plan.
 *
 * @param bytesPerSecondPerNode the rate at which a new node receives data, instead of the planner's
 * @param preparation the shortest time before the copy
 * @param completion the shortest time after the copy
 * @param answers the time that people take to answer, until answers have been observed; the default is one working day
 */
public record DurationModel(
        Optional<ByteSize> bytesPerSecondPerNode,
        Optional<Duration> preparation,
        Optional<Duration> completion,
        Optional<Duration> answers) {

    public static final DurationModel DEFAULT =
            new DurationModel(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private static final ByteSize DEFAULT_RATE = ByteSize.parse("20MiB");

    /** Returns the rate with which a node counts towards a limit on bytes per second. */
    public long nodeBytesPerSecond() {
        return bytesPerSecondPerNode.orElse(DEFAULT_RATE).bytes();
    }

    public Duration answerTime() {
        return answers.orElse(Duration.ofDays(1));
    }

    public DurationModel withAnswers(Duration time) {
        return new DurationModel(bytesPerSecondPerNode, preparation, completion, Optional.of(time));
    }
}

package io.convoy.program.simulation.run;

import io.convoy.migration.plan.model.DataWork;
import io.convoy.program.rules.estimate.EstimatedStep;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.windows.OpenTimes;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.DoubleSupplier;

/**
 * The random draws of one simulation. Each draw has its own generator, derived from the seed and the draw's purpose, so
 * it does not depend on the order of events. A step therefore takes the same time in two simulations that differ only
 * in a concurrency limit, which makes them comparable.
 */
final class SimulationRandom {

    /**
     * The base number of the random streams for operators' reaction times and rollback decisions. It is large to avoid
     * collisions with the streams for step durations, which are numbered by step index.
     */
    private static final int REACTION_STREAM = 1_000_000;
    /** The number of the random stream from which run ids are drawn. Each purpose has its own stream. */
    private static final int RUN_ID_STREAM = 2_000_000;

    private static final int ANSWER_STREAM = 3_000_000;

    private static final int MAX_REDRAWS = 64;
    private static final int MAX_WINDOW_DRAWS = 12;
    private static final long HALF_A_DAY_SECONDS = Duration.ofHours(12).toSeconds();

    // The assumed 90th percentiles, as multiples of the median.
    private static final double WORK_P90 = 1.4;
    private static final double ANSWER_P90 = 1.6;
    private static final double UNOBSERVED_ESTIMATE_P90 = 1.3;

    private final long seed;
    private final RandomnessModel randomness;
    /** The factor for the time of each kind of work. It is drawn once, because a wrong rate is wrong for every cluster. */
    private final Map<DataWork, Double> dataFactors = new EnumMap<>(DataWork.class);

    private final double answerSeconds;

    SimulationRandom(long seed, RandomnessModel randomness, DurationModel pace) {
        this.seed = seed;
        this.randomness = randomness;
        SplittableRandom random = randomFor(-1, 0, 0);
        for (DataWork work : DataWork.values()) {
            DurationCalibration.Speed speed = randomness.calibration().speedOf(work);
            dataFactors.put(
                    work,
                    speed.timeFactor()
                            * drawFactor(Math.pow(UNOBSERVED_ESTIMATE_P90, Math.sqrt(speed.assumedShare())), random));
        }
        answerSeconds = randomness.calibration().answers().stream()
                .mapToLong(Duration::toSeconds)
                .average()
                .orElse(pace.answerTime().toSeconds() * drawFactor(UNOBSERVED_ESTIMATE_P90, random));
    }

    /** The remaining work and the result of one attempt at a step. */
    record AttemptDraw(long seconds, boolean fails) {}

    AttemptDraw drawAttempt(SimulatedRun run, Duration worked) {
        SplittableRandom random = randomFor(run.member.place(), run.stepIndex(), run.occurrence());
        double median = estimateWorkSeconds(run.currentStep());
        long seconds =
                median == 0 ? 0 : drawAtLeast(worked, () -> median * drawFactor(WORK_P90, random)) - worked.toSeconds();
        boolean fails = random.nextDouble()
                < randomness.failureModel().failureProbability()
                        / run.schedule.steps().size();
        return new AttemptDraw(fails ? (long) (seconds * random.nextDouble()) : seconds, fails);
    }

    /** Draws the whole time that people take for the current step, on the clock of their working days. */
    Duration drawAnswerTime(SimulatedRun run, Duration waited) {
        SplittableRandom random = randomFor(run.member.place(), ANSWER_STREAM + run.stepIndex(), run.occurrence());
        List<Duration> observed = randomness.calibration().answers();
        return Duration.ofSeconds(drawAtLeast(
                waited,
                () -> moveIntoWindow(
                        observed.isEmpty() || !randomness.variesDurations()
                                ? answerSeconds * drawFactor(ANSWER_P90, random)
                                : (double) observed.get(random.nextInt(observed.size()))
                                        .toSeconds(),
                        run,
                        random)));
    }

    /**
     * Moves a slow answer by up to half a day either way, to a time at which a window is open. Such a delay already includes a night.
     * If it ended in another one, the run would wait for the morning twice.
     */
    private double moveIntoWindow(double seconds, SimulatedRun run, SplittableRandom random) {
        OpenTimes open = run.member.open();
        if (!randomness.variesDurations() || open.isAlways() || seconds < HALF_A_DAY_SECONDS) {
            return seconds;
        }
        for (int draws = 0; draws < MAX_WINDOW_DRAWS; draws++) {
            double moved = seconds + random.nextLong(-HALF_A_DAY_SECONDS, HALF_A_DAY_SECONDS);
            if (open.isOpenFor(
                    Duration.ZERO,
                    open.workingDays().add(run.findQuestionTime(), Duration.ofSeconds(Math.round(moved))))) {
                return moved;
            }
        }
        return seconds;
    }

    /** Draws seconds on the condition that a time has passed already. An overdue step gets a tenth more, or nothing without randomness. */
    private long drawAtLeast(Duration passed, DoubleSupplier distribution) {
        for (int draws = 0; draws < MAX_REDRAWS; draws++) {
            long seconds = Math.round(distribution.getAsDouble());
            if (seconds >= passed.toSeconds() || !randomness.variesDurations()) {
                return Math.max(seconds, passed.toSeconds());
            }
        }
        return passed.toSeconds() * 11 / 10;
    }

    /** Draws from a log-normal distribution with a median of 1. */
    private double drawFactor(double p90, SplittableRandom random) {
        return randomness.variesDurations()
                ? Math.exp(Math.log(p90) / RandomnessModel.Z_SCORE_P90 * random.nextGaussian())
                : 1;
    }

    private double estimateWorkSeconds(EstimatedStep step) {
        return step.time().work().toSeconds()
                * step.time().data().map(dataFactors::get).orElse(1.0);
    }

    /**
     * Returns the step's 90th-percentile duration. An uninterruptible step starts only if the maintenance window stays
     * open this long.
     */
    Duration p90Duration(Duration expected) {
        return randomness.calibration().p90Duration(expected);
    }

    /** An undo is assumed to take half as long as its step's work. */
    long undoSeconds(EstimatedStep step) {
        return Math.round(estimateWorkSeconds(step) / 2);
    }

    boolean drawRollbackDecision(int memberIndex, int stepIndex, int attempt) {
        return randomFor(memberIndex, REACTION_STREAM + stepIndex, attempt).nextDouble()
                < randomness.failureModel().rollbackProbability();
    }

    /** Draws the time that an operator takes to react, in seconds. */
    long drawReactionSeconds(int memberIndex, int occurrence) {
        return drawDelaySeconds(randomness.failureModel().reactionTime(), memberIndex, occurrence);
    }

    long drawRetryDelaySeconds(int memberIndex, int occurrence) {
        return drawDelaySeconds(randomness.failureModel().retryDelay(), memberIndex, occurrence);
    }

    /** Draws a delay of at least one second from a log-normal distribution with the given median and a sigma of 0.7. */
    private long drawDelaySeconds(Duration median, int memberIndex, int occurrence) {
        double factor = randomness.variesDurations()
                ? Math.exp(0.7
                        * randomFor(memberIndex, REACTION_STREAM - 1, occurrence)
                                .nextGaussian())
                : 1;
        return 1 + Math.round(median.toSeconds() * factor);
    }

    UUID drawRunId(int memberIndex, int runNumber) {
        SplittableRandom random = randomFor(memberIndex, RUN_ID_STREAM, runNumber);
        return new UUID(random.nextLong(), random.nextLong());
    }

    /**
     * Creates the generator for one draw by mixing its key into the seed with the SplitMix64 constants.
     *
     * @param memberIndex the cluster's index in the schedule
     * @param stream the purpose of the draw
     * @param occurrence distinguishes repeated draws for the same cluster and purpose
     */
    private SplittableRandom randomFor(int memberIndex, int stream, int occurrence) {
        long mixed = seed;
        mixed = (mixed ^ memberIndex) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 29) ^ stream) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 32) ^ occurrence) * 0x94D049BB133111EBL;
        return new SplittableRandom(mixed ^ (mixed >>> 31));
    }
}

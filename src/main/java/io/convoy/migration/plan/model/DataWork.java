package io.convoy.migration.plan.model;

import io.convoy.common.base.ByteSize;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The work whose duration grows with a cluster's data. The planners and the forecast share its rates. */
public enum DataWork {
    FILE_CHECK(128, 0),
    /** The rate is Cassandra's default for {@code inter_dc_stream_throughput_outbound}. */
    REBUILD(24, 0),
    /** Nodes also stream differences and wait for their sources. */
    PASS(32, 25),
    /** The rate is about half of a gigabit link. Brokers also wait for free peers, for the next poll and for restarts. */
    REASSIGNMENT(50, 25),
    MIRROR(20, 0);

    /** A sandbox's step has only the tag of the step that it simulates. */
    private static final Map<String, DataWork> BY_TAG = Map.of(
            Step.tagOf(CassandraStep.CheckFiles.class), FILE_CHECK,
            Step.tagOf(CassandraStep.RebuildDatacenter.class), REBUILD,
            Step.tagOf(KubernetesStep.RebuildPods.class), REBUILD,
            Step.tagOf(CassandraStep.VerifyDatacenter.class), PASS,
            Step.tagOf(CassandraStep.RepairViews.class), PASS,
            Step.tagOf(KafkaStep.MovePartitions.class), REASSIGNMENT);

    private static final Map<String, DataWork> BY_PRETENDED_PHASE =
            Map.of("rebuild", REBUILD, "verification", PASS, "partitions", REASSIGNMENT);

    private final long mebibytesPerSecond;
    private final int overheadPercent;

    DataWork(long mebibytesPerSecond, int overheadPercent) {
        this.mebibytesPerSecond = mebibytesPerSecond;
        this.overheadPercent = overheadPercent;
    }

    public static Optional<DataWork> findIn(PlannedStep step) {
        if (step.apply() instanceof GeneralStep.Pretend pretend
                && pretend.original().isEmpty()) {
            return Optional.ofNullable(BY_PRETENDED_PHASE.get(step.phase()));
        }
        return StepRole.AWAITS_FIRST_COPY.matches(step)
                ? Optional.of(MIRROR)
                : Optional.ofNullable(BY_TAG.get(step.apply().shownTag()));
    }

    /** Returns the bytes per second of one node or MirrorMaker worker without a throttle. */
    public ByteSize defaultRate() {
        return new ByteSize(mebibytesPerSecond << 20);
    }

    /** Returns false for work that mainly reads. */
    public boolean isCopy() {
        return this != FILE_CHECK && this != PASS;
    }

    /** Adds the usual waits to a number of bytes or seconds. */
    public long addOverhead(long amount) {
        return amount + amount * overheadPercent / 100;
    }

    Duration estimate(long bytesPerNode, Optional<ByteSize> throttle) {
        return Duration.ofSeconds(
                addOverhead(bytesPerNode / throttle.orElseGet(this::defaultRate).bytes()));
    }
}

package io.convoy.kafka.partitions;

import io.convoy.base.DurationText;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Progress;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepMemory;
import io.convoy.kafka.acls.AclReader;
import io.convoy.kafka.acls.LoginRights;
import io.convoy.kafka.acls.TopicVisibility;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.Objection;
import io.convoy.kafka.model.PartitionId;
import io.convoy.kafka.partitions.MissingBrokers.Missing;
import io.convoy.kafka.reassignment.ReassignmentOperation;
import io.convoy.kafka.throttle.CopyPulse;
import io.convoy.kafka.throttle.ThrottleLists;
import io.convoy.kafka.throttle.ThrottleRemoval;
import io.convoy.kafka.throttle.ThrottleSite;
import io.convoy.kafka.throttle.Throttling;
import io.convoy.kafka.throttle.Throttling.Tended;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One poll of a partition reassignment: starts the next operations, adjusts the throttle of running copies, and waits
 * if nothing may start.
 */
record ReassignmentRound(
        MovePartitions step,
        StepContext context,
        LiveCluster live,
        KafkaView view,
        Throttling throttling,
        StepMemory<MoveMemory> memory) {

    /** The interval is short because copying a few partitions often takes less than a second. */
    private static final Duration IN_A_MOMENT = Duration.ofMillis(400);

    /** Producers get one second between elections to find their new leaders. */
    private static final Duration SOON = Duration.ofSeconds(1);

    private static final Duration LATER = Duration.ofSeconds(10);

    ReassignmentRound seeing(KafkaView other) {
        return new ReassignmentRound(step, context, live, other, throttling, memory);
    }

    /** Starts no operation while these partitions are below {@code min.insync.replicas}. Running copies continue. */
    Outcome stopped(List<PartitionId> underMinInSync) {
        return watched(
                Progress.unmeasured("waits to move further partitions until those below min.insync.replicas have"
                        + " recovered: " + Objection.names(underMinInSync)),
                SOON);
    }

    /** Starts no operation while a missing broker may still return with its replicas. */
    Outcome awaiting(Missing missing) {
        return watched(
                Progress.unmeasured("waits to move further partitions for brokers that are down: "
                        + Objection.names(missing.awaited()) + "; after " + DurationText.format(missing.forGood())
                        + " it continues without them"),
                SOON);
    }

    Outcome blocked(List<Objection> objections) {
        return new Outcome.Blocked(
                "No further partition is moved: " + Objection.sentence(objections)
                        + throttled().map(tended -> "; " + tended.words()).orElse(""),
                LATER);
    }

    Outcome arrived() {
        ThrottleRemoval lifting = throttling.lift(site());
        Outcome outcome =
                lifting.isDone() ? Arrival.of(view, step, lifting) : Outcome.waiting(lifting.describe(), SOON);
        return outcome instanceof Outcome.Done done ? withLogDirectories(done) : outcome;
    }

    /**
     * Checks the source brokers' log directories before completing. The metadata omits topics that an ACL hides, so it
     * cannot prove that a broker is empty.
     */
    private Outcome withLogDirectories(Outcome.Done done) {
        TopicVisibility visibility = live.through(AclReader::new).readVisibility(step.source(), Set.of());
        return StepObjections.raise(
                        context,
                        "Brokers " + step.source() + " still hold topics that ACLs hide from Convoy. "
                                + LoginRights.HOW_TO_GRANT,
                        visibility.listHiddenTopics(),
                        Duration.ofSeconds(5))
                .orElseGet(
                        () -> new Outcome.Done(Stream.concat(done.evidence().stream(), Stream.of(visibility.describe()))
                                .toList()));
    }

    /** Submits the operations to the cluster, adjusts the throttle and returns a waiting outcome. */
    Outcome goOn(List<ReassignmentOperation> next, Progress progress) {
        boolean elects = false;
        Optional<String> hindrance = Optional.empty();
        for (ReassignmentOperation operation : next) {
            hindrance = hindrance.or(() -> operation.match(
                    this::begin,
                    elect -> begun(() -> live.electPreferred(elect.partitions())),
                    finish -> begun(() -> live.reassign(finish.replicas()))));
            elects |= operation.phase() == ReassignmentOperation.Phase.ELECT;
        }
        Progress told = hindrance.map(progress::appendDetail).orElse(progress);
        Optional<Tended> tended =
                kept(throttling.tendOn(siteAfter(next), step.throttleBytesPerSecond(), known().pulse(), context.now()));
        return told(told, tended, elects ? SOON : IN_A_MOMENT);
    }

    private static Optional<String> begun(Runnable act) {
        act.run();
        return Optional.empty();
    }

    /**
     * Sets the throttle and starts the copies. Returns the reason if they cannot start yet. Only copies between source
     * and destination are throttled; the later copies within the destination are in no throttle list.
     */
    private Optional<String> begin(ReassignmentOperation.Add add) {
        ThrottleLists lists = ThrottleLists.of(add.replicas(), view.partitions());
        Optional<Long> rate = step.throttleBytesPerSecond().filter(ignored -> !lists.isEmpty());
        if (rate.isPresent() && !throttling.begin(site(), context.run(), lists, rate.get())) {
            return Optional.of("another Convoy task is changing the throttle");
        }
        live.reassign(add.replicas());
        keep(known().pulse().map(CopyPulse::joined));
        return Optional.empty();
    }

    private Outcome watched(Progress progress, Duration pause) {
        return told(progress, throttled(), pause);
    }

    private static Outcome told(Progress progress, Optional<Tended> tended, Duration pause) {
        return tended.map(throttle -> new Outcome.Waiting(progress.appendDetail(throttle.words()), SOON))
                .orElseGet(() -> new Outcome.Waiting(progress, pause));
    }

    private Optional<Tended> throttled() {
        return kept(throttling.tend(site(), step.throttleBytesPerSecond(), known().pulse(), context.now()));
    }

    private Optional<Tended> kept(Optional<Tended> tended) {
        keep(tended.flatMap(Tended::pulse));
        return tended;
    }

    private void keep(Optional<CopyPulse> pulse) {
        memory.set(known().withPulse(pulse));
    }

    private MoveMemory known() {
        return memory.get().orElse(MoveMemory.NOTHING);
    }

    private ThrottleSite siteAfter(List<ReassignmentOperation> begun) {
        Set<String> topics = begun.stream()
                .flatMap(operation -> operation.partitions().stream())
                .map(PartitionId::topic)
                .collect(Collectors.toSet());
        return new ThrottleSite(context.cluster().name(), live, view, topics);
    }

    private ThrottleSite site() {
        return new ThrottleSite(context.cluster().name(), live, view);
    }
}

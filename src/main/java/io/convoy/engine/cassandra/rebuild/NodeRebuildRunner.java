package io.convoy.engine.cassandra.rebuild;

import io.convoy.engine.cassandra.connection.NodeCapabilities;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.StreamPlan;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.NodeFeature;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.streams.RebuildCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Runs the JMX {@code rebuild} calls of one new node, each of which streams some ranges of one keyspace. The calls run
 * in sequence, because a node can run only one rebuild at a time.
 *
 * <p>Before each call, the keyspace's entry in the node's {@code system.available_ranges_v2} (its rebuild history) is
 * deleted. If that entry is not empty, Cassandra 5.0 aborts the rebuild and older versions skip the ranges.
 */
final class NodeRebuildRunner {

    private static final Logger LOG = Logger.getLogger(NodeRebuildRunner.class);
    private static final Duration LONG_CALL_THRESHOLD = Duration.ofMinutes(1);

    private final StorageService jmx;

    private final NodeCapabilities node;

    private final String sourceDatacenter;
    private final RebuildCallTracker callTracker;

    /** Receives each call before it starts, with the calls that have succeeded during this poll. */
    private final BiConsumer<RebuildCall, List<RebuildCall>> beforeCall;

    private final List<RebuildCall> completedCalls = new ArrayList<>();
    private Optional<OpenRebuildCall> currentCall = Optional.empty();

    /**
     * The state of one node's rebuild after a poll. A call is one JMX {@code rebuild} invocation for some token ranges.
     *
     * @param openCall the call that is in progress
     * @param completedCalls the calls that succeeded during this poll
     * @param runningStreams the node's running rebuild streams
     * @param failure the reason why the last call failed
     */
    record NodeRebuildReport(
            Optional<OpenRebuildCall> openCall,
            List<RebuildCall> completedCalls,
            List<StreamPlan> runningStreams,
            Optional<String> failure) {

        Stream<RebuildCall> streamUnfailedCalls() {
            return Stream.concat(completedCalls.stream(), openCall.map(OpenRebuildCall::call).stream());
        }
    }

    NodeRebuildRunner(
            StorageService jmx,
            NodeCapabilities node,
            String sourceDatacenter,
            RebuildCallTracker callTracker,
            BiConsumer<RebuildCall, List<RebuildCall>> beforeCall) {
        this.jmx = jmx;
        this.node = node;
        this.sourceDatacenter = sourceDatacenter;
        this.callTracker = callTracker;
        this.beforeCall = beforeCall;
    }

    /**
     * Checks the node's running JMX {@code rebuild} call, and starts further calls for as long as they finish within
     * the time budget. If the node becomes unreachable midway, the progress so far is still reported, because
     * unrecorded ranges would be streamed again.
     *
     * @param openCall the call that was in progress at the end of the previous poll
     * @param nextCall supplies the node's next call each time it is invoked
     * @param now the current time by Convoy's clock
     * @param budget the maximum duration of this poll
     */
    NodeRebuildReport advance(
            Optional<OpenRebuildCall> openCall,
            Supplier<Optional<RebuildCall>> nextCall,
            Instant now,
            Duration budget) {
        currentCall = openCall;
        try {
            return runCalls(nextCall, now, System.nanoTime() + budget.toNanos());
        } catch (UnreachableException | NodeRefusedException e) {
            if (completedCalls.isEmpty() && currentCall.equals(openCall)) {
                throw e;
            }
            return new NodeRebuildReport(currentCall, completedCalls, List.of(), Optional.empty());
        }
    }

    private NodeRebuildReport runCalls(Supplier<Optional<RebuildCall>> nextCall, Instant now, long deadline) {
        boolean failureRechecked = false;
        boolean hasStartedCall = false;
        while (true) {
            // Check whether the JMX rebuild call has returned before reading the node's streams. This order guarantees
            // that, if the call has returned, the streams already reflect its result.
            boolean unanswered = currentCall.map(callTracker::isUnanswered).orElse(false);
            List<StreamPlan> rebuildStreams =
                    node.readStreams().stream().filter(StreamPlan::isRebuild).toList();
            List<StreamPlan> runningStreams =
                    rebuildStreams.stream().filter(StreamPlan::isRunning).toList();
            if (currentCall.isEmpty()) {
                // Slow reads may use up the budget, so the first call starts regardless of it.
                currentCall = runningStreams.isEmpty() && (!hasStartedCall || !isPast(deadline))
                        ? nextCall.get().map(call -> startCall(call, now))
                        : Optional.empty();
                if (currentCall.isEmpty()) {
                    return new NodeRebuildReport(currentCall, completedCalls, runningStreams, Optional.empty());
                }
                hasStartedCall = true;
                continue;
            }
            OpenRebuildCall activeCall = currentCall.get();
            long receivedBytes = runningStreams.stream()
                    .mapToLong(stream -> stream.bytes().received())
                    .sum();
            RebuildCallStatus status = evaluateCall(activeCall, rebuildStreams, unanswered);
            switch (status.state()) {
                case DONE -> {
                    LOG.debugf("%s has streamed %s", jmx.address(), activeCall.call());
                    completedCalls.add(activeCall.call());
                    failureRechecked = false;
                    currentCall = Optional.empty();
                    if (Duration.between(activeCall.historyClearedAt(), now).compareTo(LONG_CALL_THRESHOLD) > 0) {
                        // Return before starting the next rebuild call, so that the completion of this long one is
                        // persisted first. Starting a call deletes the node's own record of the streamed ranges.
                        return new NodeRebuildReport(currentCall, completedCalls, runningStreams, Optional.empty());
                    }
                }
                case FAILED -> {
                    if (!failureRechecked && !callTracker.isUntracked(activeCall)) {
                        // The rebuild call seems to have failed, but the node's system tables may briefly lag behind
                        // its JMX response. They are read once more.
                        failureRechecked = true;
                        continue;
                    }
                    status.completedPart().ifPresent(completedCalls::add);
                    return new NodeRebuildReport(
                            Optional.empty(), completedCalls, runningStreams, status.failureCause());
                }
                case LOST -> {
                    // The loss is persisted before another call starts. After a crash of Convoy, the ranges that the
                    // next call has recorded could otherwise be credited to the lost call's sources.
                    return new NodeRebuildReport(Optional.empty(), completedCalls, runningStreams, Optional.empty());
                }
                case RUNNING -> {
                    currentCall = Optional.of(activeCall.withProgress(
                            receivedBytes,
                            () -> node.isBuildingIndexes(activeCall.call().keyspace()),
                            now));
                    if (isPast(deadline) || !callTracker.awaitAnswer(activeCall, deadline)) {
                        return new NodeRebuildReport(currentCall, completedCalls, runningStreams, Optional.empty());
                    }
                }
            }
        }
    }

    /**
     * Determines the status of a JMX {@code rebuild} call from the node's system tables. A call of which the tables
     * have no record has failed if the node has responded to it. Without a response, it is {@code LOST} and will be
     * repeated.
     */
    private RebuildCallStatus evaluateCall(
            OpenRebuildCall openCall, List<StreamPlan> rebuildStreams, boolean unanswered) {
        Supplier<Set<TokenRange>> recordedRanges =
                () -> node.readAvailableRanges(openCall.call().keyspace());
        RebuildCallStatus status = node.has(NodeFeature.STREAM_HISTORY)
                ? RebuildCallStatus.evaluate(openCall, rebuildStreams, recordedRanges, unanswered)
                : RebuildCallStatus.evaluateWithoutHistory(
                        openCall,
                        rebuildStreams,
                        recordedRanges,
                        unanswered,
                        callTracker.findError(openCall),
                        () -> Instant.ofEpochMilli(jmx.readStartMillis()));
        if (status.state() != RebuildCallStatus.State.LOST) {
            return status;
        }
        return callTracker
                .findFailureReason(openCall)
                .map(RebuildCallStatus::failed)
                .orElse(status);
    }

    private OpenRebuildCall startCall(RebuildCall call, Instant now) {
        beforeCall.accept(call, completedCalls);
        node.deleteAvailableRanges(call.keyspace());
        Set<TokenRange> remainingRanges = node.readAvailableRanges(call.keyspace());
        if (!remainingRanges.isEmpty()) {
            throw new UnreachableException(jmx.address() + " still lists " + remainingRanges.size() + " ranges of "
                    + call.keyspace() + " after they were deleted");
        }
        OpenRebuildCall openCall = new OpenRebuildCall(call, node.readClock(), 0, now);
        LOG.debugf("%s starts to stream %s", jmx.address(), call);
        callTracker.recordStart(
                openCall,
                jmx.startRebuild(sourceDatacenter, call.keyspace(), call.ranges(), String.join(",", call.sources())));
        return openCall;
    }

    private static boolean isPast(long deadline) {
        return System.nanoTime() - deadline >= 0;
    }
}

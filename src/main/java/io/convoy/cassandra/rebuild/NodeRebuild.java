package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.NodeViews;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.TokenRange;
import io.convoy.cassandra.streams.RebuildCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Runs the rebuild calls of one new node in sequence, because a node can run only one rebuild at a time.
 *
 * <p>Before each call it clears the node's rebuild history for the keyspace. If that history is not empty, Cassandra
 * 5.0 aborts the rebuild and 4.1 skips the ranges.
 */
final class NodeRebuild {

    private static final Logger LOG = Logger.getLogger(NodeRebuild.class);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final StorageService jmx;
    private final NodeViews views;
    private final String sourceDatacenter;
    private final CallsUnderway underway;
    private final List<RebuildCall> done = new ArrayList<>();
    private Optional<OpenCall> current = Optional.empty();

    /**
     * The state of the node's rebuild after one poll.
     *
     * @param openCall the call that is in progress
     * @param completedCalls the calls that succeeded during this poll
     * @param runningStreams the node's running rebuild streams
     * @param failure the reason why the last call failed
     */
    record Report(
            Optional<OpenCall> open, List<RebuildCall> done, List<StreamPlan> streams, Optional<String> failure) {}

    NodeRebuild(StorageService jmx, NodeViews views, String sourceDatacenter, CallsUnderway underway) {
        this.jmx = jmx;
        this.views = views;
        this.sourceDatacenter = sourceDatacenter;
        this.underway = underway;
    }

    /**
     * Checks the open call and starts further calls for as long as they finish within the budget. If the node becomes
     * unreachable midway, the progress so far is still reported, because unrecorded ranges would be streamed again.
     *
     * @param openCall the call that was in progress at the end of the previous poll
     * @param nextCall supplies the node's next call each time it is invoked
     * @param now the current time by Convoy's clock
     * @param budget the maximum duration of this poll
     */
    Report advance(Optional<OpenCall> open, Supplier<Optional<RebuildCall>> calls, Instant now, Duration budget) {
        current = open;
        try {
            return goOn(calls, now, System.nanoTime() + budget.toNanos());
        } catch (UnreachableException | NodeRefusedException e) {
            if (done.isEmpty() && current.equals(open)) {
                throw e;
            }
            return new Report(current, done, List.of(), Optional.empty());
        }
    }

    private Report goOn(Supplier<Optional<RebuildCall>> calls, Instant now, long deadline) {
        boolean doubted = false;
        while (true) {
            // This is checked before the node's tables are read, so that a call that has been answered must appear in
            // them.
            boolean unanswered = current.map(underway::isUnanswered).orElse(false);
            List<StreamPlan> rebuilds =
                    views.streams().stream().filter(StreamPlan::isRebuild).toList();
            List<StreamPlan> running =
                    rebuilds.stream().filter(StreamPlan::isRunning).toList();
            if (current.isEmpty()) {
                current = running.isEmpty() && !isPast(deadline)
                        ? calls.get().map(call -> begin(call, now))
                        : Optional.empty();
                if (current.isEmpty()) {
                    return new Report(current, done, running, Optional.empty());
                }
                continue;
            }
            OpenCall at = current.get();
            long received = running.stream()
                    .mapToLong(stream -> stream.bytes().received())
                    .sum();
            CallVerdict verdict = judge(at, rebuilds, unanswered);
            switch (verdict.state()) {
                case DONE -> {
                    LOG.debugf("%s has streamed %s", jmx.address(), at.call());
                    done.add(at.call());
                    doubted = false;
                    current = Optional.empty();
                    if (Duration.between(at.cleared(), now).compareTo(LONG) > 0) {
                        // Return now, so that a long call is stored before the next call deletes the node's own record
                        // of it.
                        return new Report(current, done, running, Optional.empty());
                    }
                }
                case FAILED -> {
                    if (!doubted && !underway.isForgotten(at)) {
                        // The node's tables may briefly lag behind its response, so read them once more.
                        doubted = true;
                        continue;
                    }
                    verdict.kept().ifPresent(done::add);
                    return new Report(Optional.empty(), done, running, verdict.cause());
                }
                case LOST -> current = Optional.empty();
                case RUNNING -> {
                    current = Optional.of(at.seen(
                            received, () -> views.buildsIndexes(at.call().keyspace()), now));
                    if (isPast(deadline) || !underway.awaitAnswer(at, deadline)) {
                        return new Report(current, done, running, Optional.empty());
                    }
                }
            }
        }
    }

    private CallVerdict judge(OpenCall open, List<StreamPlan> rebuilds, boolean unanswered) {
        CallVerdict verdict = CallVerdict.of(
                open, rebuilds, () -> views.rebuildMemory(open.call().keyspace()), unanswered);
        if (verdict.state() != CallVerdict.State.LOST) {
            return verdict;
        }
        return underway.objection(open).map(CallVerdict::failed).orElse(verdict);
    }

    private OpenCall begin(RebuildCall call, Instant now) {
        views.forgetRebuild(call.keyspace());
        Set<TokenRange> left = views.rebuildMemory(call.keyspace());
        if (!left.isEmpty()) {
            throw new UnreachableException(jmx.address() + " still lists " + left.size() + " ranges of "
                    + call.keyspace() + " after they were deleted");
        }
        OpenCall open = new OpenCall(call, views.now(), 0, now);
        LOG.debugf("%s starts to stream %s", jmx.address(), call);
        underway.begun(
                open,
                jmx.beginRebuild(sourceDatacenter, call.keyspace(), call.ranges(), String.join(",", call.sources())));
        return open;
    }

    private static boolean isPast(long deadline) {
        return System.nanoTime() - deadline >= 0;
    }
}

package io.convoy.cassandra.rebuild;

import io.convoy.cassandra.link.StreamPlan;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.TokenRange;
import io.convoy.cassandra.streams.RebuildCall;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The status of one rebuild call, derived from the node's streams and recorded ranges without any I/O.
 *
 * <p>Neither an error-free response nor recorded ranges alone prove completion: Cassandra answers "OK" even if it
 * streamed nothing, and it keeps ranges from older rebuilds and other sources. A call is done only if exactly one
 * stream began after the rebuild history was cleared, that stream succeeded with exactly the call's sources, and all of
 * the call's ranges are recorded.
 *
 * @param failureCause the reason why the call failed
 * @param completedPart the part of a failed call whose stream sessions succeeded
 */
record CallVerdict(State state, Optional<String> cause, Optional<RebuildCall> kept) {

    /** The states of a rebuild call. */
    enum State {
        RUNNING,
        DONE,
        FAILED,
        /** The node has no record of the call: it never arrived, or the node restarted. Repeating it is safe. */
        LOST
    }

    private static CallVerdict of(State state) {
        return new CallVerdict(state, Optional.empty(), Optional.empty());
    }

    static CallVerdict failed(String why) {
        return new CallVerdict(State.FAILED, Optional.of(why), Optional.empty());
    }

    /**
     * Determines the status of a call from what its node reports.
     *
     * @param rebuildStreams the node's rebuild streams, both running and ended
     * @param recordedRanges the ranges of the keyspace that the node lists as streamed
     * @param unanswered whether the node has not yet responded to the call
     */
    static CallVerdict of(
            OpenCall open, List<StreamPlan> rebuilds, Supplier<Set<TokenRange>> recorded, boolean underway) {
        if (rebuilds.stream().anyMatch(StreamPlan::isRunning)) {
            return of(State.RUNNING);
        }
        List<StreamPlan> since = rebuilds.stream()
                .filter(stream -> !stream.began().isBefore(open.cleared()))
                .toList();
        Optional<StreamPlan> own = since.size() == 1 ? since.stream().findFirst() : Optional.empty();
        if (own.filter(stream -> hasSucceeded(stream, open.call())).isPresent()
                && recorded.get().containsAll(open.call().ranges())) {
            return of(State.DONE);
        }
        if (underway) {
            return of(State.RUNNING);
        }
        return own.filter(stream -> hasFailed(stream, open.call()))
                .map(stream -> new CallVerdict(
                        State.FAILED,
                        Optional.of(UnreachableException.firstWords(words(stream))),
                        Optional.of(open.call().only(recorded.get()))
                                .filter(kept -> !kept.bySource().isEmpty())))
                .orElseGet(() -> of(State.LOST));
    }

    private static boolean hasSucceeded(StreamPlan stream, RebuildCall call) {
        return stream.status() == StreamPlan.Status.SUCCESS && new HashSet<>(stream.peers()).equals(call.sources());
    }

    /**
     * Returns whether the stream is the call's failed stream. Its peers may be a subset of the call's sources, because
     * unreachable sources are not listed as peers.
     */
    private static boolean hasFailed(StreamPlan stream, RebuildCall call) {
        return stream.status() == StreamPlan.Status.FAILURE && call.sources().containsAll(stream.peers());
    }

    /** Extracts the line that gives the reason from the stack trace that Cassandra reports for a failed stream. */
    private static String words(StreamPlan failed) {
        String trace = failed.failureCause().orElse("Stream failed");
        return trace.lines()
                .filter(line -> line.contains("dropped during streaming") || line.startsWith("Caused by: "))
                .reduce((first, last) -> last)
                .or(() -> trace.lines().findFirst())
                .orElse(trace)
                .strip();
    }
}

package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.RingObservation.ObservedNode;
import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.migration.execution.notes.ImmutableNote;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.ObjectName;

/**
 * Tells restarts from crashes. A node that shuts down writes its hints to disk, and has the gossip status {@code shutdown}
 * until its next process joins. No metric shows that afterwards, so a restart between two views counts as a crash.
 *
 * @param byHostId each node's latest shutdown
 */
record CleanShutdowns(Map<String, Shutdown> byHostId) implements ImmutableNote {
    static final NoteKey<CleanShutdowns> KEY = new NoteKey<>("clean-shutdowns", CleanShutdowns.class);

    private static final ObjectName FAILURE_DETECTOR =
            StorageService.toObjectName("org.apache.cassandra.net:type=FailureDetector");
    private static final Pattern ENDPOINT_START = Pattern.compile("\\n(?=\\S)");
    private static final Pattern STATUS = Pattern.compile(" STATUS(_WITH_PORT)?:\\d+:shutdown,");
    private static final Pattern GENERATION = Pattern.compile(" generation:(\\d{1,10})");
    private static final Pattern HOST_ID = Pattern.compile(" HOST_ID:\\d+:(\\S+)");

    /** Covers the duration of a poll and the skew of the clocks. No node starts and serves clients in this time. */
    private static final Duration TOLERANCE = Duration.ofSeconds(10);

    /**
     * The end of one process.
     *
     * @param generation when the process joined gossip, in epoch seconds
     * @param latestRestart a process that starts after this time may follow another, which has crashed unseen
     */
    record Shutdown(long generation, Instant latestRestart) {}

    CleanShutdowns {
        byHostId = Map.copyOf(byHostId);
    }

    static CleanShutdowns load(RunNotes notes) {
        return notes.find(KEY).orElseGet(() -> new CleanShutdowns(Map.of()));
    }

    /** Returns the text of {@code nodetool gossipinfo}, or an empty one if the node does not tell it. */
    static String readGossipInfo(JmxNode witness) {
        try {
            return witness.call(beans -> String.valueOf(beans.getAttribute(FAILURE_DETECTOR, "AllEndpointStates")));
        } catch (UnreachableException | NodeRefusedException e) {
            return "";
        }
    }

    CleanShutdowns withView(String gossipInfo, Instant now) {
        Map<String, Shutdown> shutdowns = new TreeMap<>(byHostId);
        shutdowns.replaceAll((hostId, shutdown) ->
                shutdown.latestRestart().isAfter(now) ? new Shutdown(shutdown.generation(), now) : shutdown);
        ENDPOINT_START.splitAsStream(gossipInfo).filter(STATUS.asPredicate()).forEach(endpoint -> {
            Matcher hostId = HOST_ID.matcher(endpoint);
            Matcher generation = GENERATION.matcher(endpoint);
            if (hostId.find() && generation.find()) {
                shutdowns.put(
                        hostId.group(1), new Shutdown(Long.parseLong(generation.group(1)), now.plus(OutageWatch.GAP)));
            }
        });
        return new CleanShutdowns(shutdowns);
    }

    /** Returns whether the process that last answered has shut down, and was directly followed by the one with this start. */
    boolean isCleanRestart(String hostId, ObservedNode known, Instant nextStart) {
        Shutdown shutdown = byHostId.get(hostId);
        Instant knownStart = Instant.ofEpochMilli(known.counters().orElseThrow().startMillis());
        return shutdown != null
                && shutdown.generation() >= knownStart.getEpochSecond()
                && shutdown.generation() <= known.answeredAt().plus(TOLERANCE).getEpochSecond()
                && nextStart.isBefore(shutdown.latestRestart().plus(TOLERANCE));
    }
}

package io.convoy.cassandra.streams;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;

/** Simulates streaming nodes. Each source sends at its limit, which its readers share evenly. Time is in seconds. */
public final class SimulatedStreams {

    private final double bytesPerSecond;
    private final Map<String, Source> sources = new HashMap<>();
    private final Map<String, Integer> reading = new HashMap<>();
    private double now;

    private record Session(String target, double endsAt) {}

    /**
     * A sending node. All its sessions receive at the same rate, so one running total of bytes per session determines
     * when each of them ends.
     */
    private final class Source {
        private final PriorityQueue<Session> sessions =
                new PriorityQueue<>(Comparator.comparingDouble(Session::endsAt));
        private double given;
        private double seen;

        void look() {
            if (!sessions.isEmpty()) {
                given += (now - seen) * bytesPerSecond / sessions.size();
            }
            seen = now;
        }

        double nextEnd() {
            Session first = sessions.peek();
            return first == null
                    ? Double.POSITIVE_INFINITY
                    : seen + Math.max(0, first.endsAt() - given) * sessions.size() / bytesPerSecond;
        }
    }

    public SimulatedStreams(double bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    public double now() {
        return now;
    }

    public void begin(String target, String from, double bytes) {
        Source source = sources.computeIfAbsent(from, ignored -> new Source());
        source.look();
        source.sessions.add(new Session(target, source.given + bytes));
        reading.merge(target, 1, Integer::sum);
    }

    /**
     * Advances time until a node has received all its streams, plus the delay until Convoy notices.
     *
     * @return the nodes that have finished by then
     */
    public Set<String> untilSomebodyIsDone(double moment) {
        Set<String> done = new TreeSet<>();
        double until = Double.POSITIVE_INFINITY;
        while (true) {
            Source next = sources.values().stream()
                    .min(Comparator.comparingDouble(Source::nextEnd))
                    .orElseThrow();
            if (next.nextEnd() > until || next.sessions.isEmpty()) {
                now = Math.min(until, next.nextEnd());
                return done;
            }
            now = next.nextEnd();
            next.look();
            Session ended = next.sessions.remove();
            int sessions = reading.getOrDefault(ended.target(), 1) - 1;
            reading.put(ended.target(), sessions);
            if (sessions == 0) {
                done.add(ended.target());
                until = Math.min(until, now + moment);
            }
        }
    }
}

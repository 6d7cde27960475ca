package io.convoy.history.past;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks the schema freezes, throttles and permits that the replayed audit entries have acquired and released. */
public final class Leases {

    public static final String FREEZE = "schema freeze";
    public static final String THROTTLE = "throttle";

    private final Map<String, Lease> ofRuns = new HashMap<>();
    private final Map<String, Map<String, Instant>> permits = new HashMap<>();
    private long taken;

    /** A temporary setting that a run has applied to a cluster. */
    public record Lease(String kind, String cluster, String run, Act by) {}

    public void add(Act act) {
        switch (act.word()) {
            case "schema-freeze.requested" -> take(FREEZE, act);
            case "schema-freeze.released" -> release(FREEZE, act);
            case "throttle.set" -> take(THROTTLE, act);
            case "throttle.removed" -> release(THROTTLE, act);
            case "schema-permit.granted", "schema-permit.renewed" -> permit(act);
            case "schema-permit.returned" -> permitsOf(act.cluster()).remove(act.text("permit"));
            default -> {}
        }
    }

    public long taken() {
        return taken;
    }

    public Optional<Lease> on(String cluster, String kind) {
        return Optional.ofNullable(ofRuns.get(kind + " " + cluster));
    }

    public List<Lease> open() {
        return new ArrayList<>(ofRuns.values());
    }

    /** Returns the ids of the cluster's permits that have neither been returned nor expired. */
    public List<String> permits(String cluster, Instant at) {
        Map<String, Instant> granted = permits.getOrDefault(cluster, new HashMap<>());
        granted.values().removeIf(expires -> !expires.isAfter(at));
        if (granted.isEmpty()) {
            permits.remove(cluster);
        }
        return List.copyOf(granted.keySet());
    }

    private void take(String kind, Act act) {
        if (ofRuns.put(kind + " " + act.cluster(), new Lease(kind, act.cluster(), act.run(), act)) == null) {
            taken++;
        }
    }

    private void release(String kind, Act act) {
        ofRuns.remove(kind + " " + act.cluster());
    }

    private void permit(Act act) {
        permits(act.cluster(), act.at());
        Instant expires = Instant.parse(act.text("expiresAt"));
        permitsOf(act.cluster()).put(act.text("permit"), expires);
        if (act.is("schema-permit.granted")) {
            taken++;
        }
    }

    private Map<String, Instant> permitsOf(String cluster) {
        return permits.computeIfAbsent(cluster, key -> new HashMap<>());
    }
}

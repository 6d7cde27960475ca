package io.convoy.lab.witness;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Groups the request latencies of a witness, which is a test client that runs during a migration, by the named phases
 * of that migration.
 */
public final class WitnessPhases {

    private final List<PhaseLatencies> phases = new CopyOnWriteArrayList<>();
    private String currentName = "start";
    private volatile PhaseLatencies current = new PhaseLatencies(currentName);

    public WitnessPhases() {
        phases.add(current);
    }

    /** Starts a new phase, unless the current phase already has this name. */
    public synchronized void begin(String name) {
        if (name.equals(currentName)) {
            return;
        }
        currentName = name;
        PhaseLatencies newPhase = new PhaseLatencies(name);
        phases.add(newPhase);
        current = newPhase;
    }

    public PhaseLatencies current() {
        return current;
    }

    /** Returns a report for each phase that had requests. */
    public List<WitnessReport.Phase> reports() {
        return phases.stream()
                .map(PhaseLatencies::report)
                .filter(WitnessReport.Phase::hasRequests)
                .toList();
    }
}

package io.convoy.lab.witness;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The sequence of named phases in a witness's run, each with its own latencies. */
public final class Phases {

    private final List<PhaseTimes> all = new CopyOnWriteArrayList<>();
    private String currentName = "start";
    private volatile PhaseTimes current = new PhaseTimes(currentName);

    public Phases() {
        all.add(current);
    }

    /** Starts a new phase, unless the current phase already has this name. */
    public synchronized void begin(String name) {
        if (name.equals(currentName)) {
            return;
        }
        currentName = name;
        PhaseTimes next = new PhaseTimes(name);
        all.add(next);
        current = next;
    }

    public PhaseTimes current() {
        return current;
    }

    /** Returns a report for each phase that had requests. */
    public List<WitnessReport.Phase> reports() {
        return all.stream()
                .map(PhaseTimes::report)
                .filter(WitnessReport.Phase::isUsed)
                .toList();
    }
}

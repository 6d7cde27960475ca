package io.convoy.history.past;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** An active run as reconstructed from the audit entries replayed so far. */
public final class RunThen {

    private final String id;
    private final String planDigest;
    private final Map<String, Tries> steps = new HashMap<>();
    private Optional<Admission> admission = Optional.empty();
    private Optional<String> stoodStillBy = Optional.empty();
    private Optional<String> turnedBackBy = Optional.empty();
    private boolean pastReturn;

    /** The facts that were recorded when the run was admitted. */
    public record Admission(SubjectThen subject, String wave, Duration soak, long sequence) {}

    public RunThen(String id, String planDigest) {
        this.id = id;
        this.planDigest = planDigest;
    }

    public String id() {
        return id;
    }

    public String planDigest() {
        return planDigest;
    }

    public Optional<Admission> admission() {
        return admission;
    }

    public void admitted(Act act, SubjectThen subject) {
        admission = Optional.of(new Admission(
                subject,
                act.text("wave"),
                Duration.ofSeconds(act.details().path("soak").asLong()),
                act.sequence()));
    }

    /**
     * Returns the soak time of the run's cluster: that of its wave in the given program or, if the wave is gone, the
     * one recorded at admission.
     */
    Duration soakUnder(ProgramThen program) {
        return admission
                .map(admitted -> program.waveOf(admitted.subject())
                        .or(() -> program.wave(admitted.wave()))
                        .map(WaveThen::clusterSoak)
                        .orElse(admitted.soak()))
                .orElse(Duration.ZERO);
    }

    /** Describes the audit entry that stopped the run, or returns empty if the run is not stopped. */
    public Optional<String> stoodStillBy() {
        return stoodStillBy;
    }

    public void standsStill(Act act) {
        stoodStillBy = Optional.of(act.word() + ", " + act.place());
    }

    public void goesOn() {
        stoodStillBy = Optional.empty();
    }

    public Optional<String> turnedBackBy() {
        return turnedBackBy;
    }

    public void turnsBack(Act act) {
        turnedBackBy = turnedBackBy.or(() -> Optional.of(act.place()));
    }

    public boolean pastReturn() {
        return pastReturn;
    }

    public void passesReturn() {
        pastReturn = true;
    }

    public Tries tries(String step, Way way) {
        return steps.computeIfAbsent(way + " " + step, key -> new Tries(step, way));
    }

    /**
     * Returns the attempts to which a failure entry refers, which records no direction: the undo attempts if one is
     * open, otherwise the forward attempts.
     */
    public Tries triesUnderWay(String step) {
        Tries back = tries(step, Way.BACK);
        return back.isOpen() ? back : tries(step, Way.FORWARD);
    }

    /** Returns another step that has an open attempt in the same direction, if any. */
    public Optional<Tries> otherUnderWay(Tries one) {
        return steps.values().stream()
                .filter(other -> other != one && other.way() == one.way() && other.isOpen())
                .findFirst();
    }
}

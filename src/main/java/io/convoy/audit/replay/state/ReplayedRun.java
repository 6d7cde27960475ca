package io.convoy.audit.replay.state;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An active run (the execution of one cluster's migration plan) as reconstructed from the audit entries replayed so
 * far.
 */
public final class ReplayedRun {

    private final String id;
    private String planDigest;
    private Optional<HistoryEvent> proposal = Optional.empty();
    private final Map<String, ReplayedAttempts> attemptsByStep = new HashMap<>();
    private final ReplayedApplications applications = new ReplayedApplications();
    private Optional<RecordedAdmission> admission = Optional.empty();
    private Optional<String> stoppedBy = Optional.empty();
    private Optional<String> pausingSince = Optional.empty();
    /** A description of the audit entry that started the rollback; empty if there is no rollback. */
    private Optional<String> rollbackStartedBy = Optional.empty();

    private boolean pastPointOfNoReturn;

    /** The steps of the current downtime that have begun going forward. */
    private final Set<String> downtimeSteps = new HashSet<>();

    private boolean haveClientsReturned;

    /**
     * The facts that the audit log recorded when the run was allowed to start.
     *
     * @param soak how long the cluster is to be observed after its migration
     * @param sequence the sequence number of the audit entry
     */
    public record RecordedAdmission(RecordedClusterAttributes attributes, String wave, Duration soak, long sequence) {}

    public ReplayedRun(String id, String planDigest) {
        this.id = id;
        this.planDigest = planDigest;
    }

    public String id() {
        return id;
    }

    public ReplayedApplications applications() {
        return applications;
    }

    public String planDigest() {
        return planDigest;
    }

    /** Returns the entry of the amendment that waits for a decision. */
    public Optional<HistoryEvent> proposal() {
        return proposal;
    }

    public void recordAmendment(HistoryEvent event) {
        proposal = event.hasAction("amendment.proposed") ? Optional.of(event) : Optional.empty();
        if (event.hasAction("amendment.approved")) {
            planDigest = event.detailText("plan");
            if (!event.detailText("interrupted").isEmpty()) {
                currentAttemptsAt(event.detailText("interrupted")).recordFailure();
            }
        }
    }

    public Optional<RecordedAdmission> admission() {
        return admission;
    }

    public void recordAdmission(HistoryEvent event, RecordedClusterAttributes attributes) {
        admission = Optional.of(new RecordedAdmission(
                attributes,
                event.detailText("wave"),
                Duration.ofSeconds(event.details().path("soak").asLong()),
                event.sequence()));
    }

    /**
     * Returns how long the cluster is observed after its migration. The value comes from its wave in the given
     * migration schedule or, if that wave was removed, from the audit entry of the run's start.
     */
    Duration soakDuration(RecordedProgram program) {
        return admission
                .map(recordedAdmission -> program.findWaveOf(recordedAdmission.attributes())
                        .or(() -> program.findWave(recordedAdmission.wave()))
                        .map(RecordedWave::clusterSoak)
                        .orElse(recordedAdmission.soak()))
                .orElse(Duration.ZERO);
    }

    /** Describes the audit entry that stopped the run, or returns empty if the run is not stopped. */
    public Optional<String> stoppedBy() {
        return stoppedBy;
    }

    public void recordStop(HistoryEvent event) {
        endPauseRequest();
        stoppedBy = Optional.of(event.action() + ", " + event.describeEntry());
    }

    /** Describes the request for a pause of this run alone, while the run winds down for it. */
    public Optional<String> pausingSince() {
        return pausingSince;
    }

    /** The pause of a wave is ignored, because it lets a downtime continue. Earlier releases did not record the difference. */
    public void recordPauseRequest(HistoryEvent event) {
        if (!event.details().path("withWave").asBoolean(true)) {
            pausingSince = Optional.of(event.action() + ", " + event.describeEntry());
        }
    }

    public void endPauseRequest() {
        pausingSince = Optional.empty();
    }

    public void recordResume() {
        stoppedBy = Optional.empty();
    }

    public Optional<String> rollbackStartedBy() {
        return rollbackStartedBy;
    }

    public void recordRollbackStart(HistoryEvent event) {
        rollbackStartedBy = rollbackStartedBy.or(() -> Optional.of(event.describeEntry()));
    }

    public boolean isPastPointOfNoReturn() {
        return pastPointOfNoReturn;
    }

    public void markPastPointOfNoReturn() {
        pastPointOfNoReturn = true;
    }

    public ReplayedAttempts attemptsAt(String step, RecordedDirection direction) {
        return attemptsByStep.computeIfAbsent(direction + " " + step, key -> new ReplayedAttempts(step, direction));
    }

    /**
     * Returns the step's undo attempts if one of them is in progress, and otherwise its forward attempts. This serves
     * audit entries about failures, which do not say whether the step was being executed or undone.
     */
    public ReplayedAttempts currentAttemptsAt(String step) {
        ReplayedAttempts undoAttempts = attemptsAt(step, RecordedDirection.BACK);
        return undoAttempts.isOpen() ? undoAttempts : attemptsAt(step, RecordedDirection.FORWARD);
    }

    /**
     * Returns a step other than the given one that has an unfinished attempt in the same direction (forward or
     * rollback), if there is any.
     */
    public Optional<ReplayedAttempts> findOtherOpenStep(ReplayedAttempts attempts) {
        return attemptsByStep.values().stream()
                .filter(other -> other != attempts && other.direction() == attempts.direction() && other.isOpen())
                .findFirst();
    }

    public void followDowntime(HistoryEvent stepStart) {
        haveClientsReturned = false;
        if (RecordedDowntime.of(stepStart).isPresent() && stepStart.direction() == RecordedDirection.FORWARD) {
            downtimeSteps.add(stepStart.detailText("step"));
        } else {
            downtimeSteps.clear();
        }
    }

    /** Allows the steps of the current downtime, and no others, to begin again. */
    public void recordCancelledDowntime() {
        downtimeSteps.forEach(
                step -> attemptsAt(step, RecordedDirection.FORWARD).recordCancellation());
    }

    public void recordReturnedClients(HistoryEvent event) {
        attemptsAt(event.detailText("step"), RecordedDirection.FORWARD).recordCancellation();
        haveClientsReturned = true;
    }

    /** Returns whether no step has begun since the clients of a cancelled downtime started again. */
    boolean haveClientsReturned() {
        return haveClientsReturned;
    }
}

package io.convoy.migration.plan.model;

import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The part of a {@link PlanOutline} that a step's kind does not show, because plans store it only in the step's id or phase.
 * No other class interprets these names. Stored plans contain them, so a name can be added but never removed.
 */
public enum StepRole {
    STOPS_CLIENTS(hasId("stop-.*")),
    STARTS_CLIENTS(hasId("start-.*")),
    /** Lets consumers read from the destination cluster. */
    RELEASES_CONSUMERS(hasId("start-consumers|consumers-read-both")),
    /** Lets producers write to the destination cluster. */
    RELEASES_PRODUCERS(hasId("start-producers|switch-producers")),
    /** Waits for MirrorMaker to copy the existing records. Later steps of the same kind only check its lag. */
    AWAITS_FIRST_COPY(hasId("mirror-topics")),
    CONFIRMS_NEW_BROKERS(hasId("confirm-new-brokers")),
    /** Asks for a move whose result the servers show. A stop is not among them, because an idle client looks like a stopped one. */
    MOVES_CLIENTS_VISIBLY(
            hasId("(cutover|start-clients)(-\\d+)?|start-consumers|consumers-read-both|switch-producers")),
    RETIRES_CONTROLLERS(hasId("retire-controllers-.*")),
    IN_CUTOVER(step -> isCutoverPhase(step.phase())),
    IN_RETIREMENT(hasPhase(StepRole.RETIREMENT_PHASE)),
    IN_AFTERCARE(hasPhase("aftercare")),
    IN_AMENDMENT(hasPhase(StepRole.AMENDMENT_PHASE));

    /** The phase of the steps that an amendment inserts. */
    public static final String AMENDMENT_PHASE = "amendment";

    private static final String RETIREMENT_PHASE = "retirement";
    private static final Set<String> CUTOVER_PHASES = Set.of("cutover", "consumers", "producers");

    @SuppressWarnings("ImmutableEnumChecker")
    private final Predicate<PlannedStep> test;

    StepRole(Predicate<PlannedStep> test) {
        this.test = test;
    }

    public boolean matches(PlannedStep step) {
        return test.test(step);
    }

    /** Returns whether clients move in the phase with this name. */
    public static boolean isCutoverPhase(String phase) {
        return CUTOVER_PHASES.contains(phase);
    }

    /**
     * Returns whether the cutover has begun once a run is in this phase. Some plans have no cutover phase.
     */
    static boolean impliesCutover(String phase) {
        return isCutoverPhase(phase) || phase.equals(RETIREMENT_PHASE);
    }

    private static Predicate<PlannedStep> hasId(String regex) {
        Pattern pattern = Pattern.compile("(\\d+-)?(" + regex + ")");
        return step -> pattern.matcher(step.id().value()).matches();
    }

    private static Predicate<PlannedStep> hasPhase(String phase) {
        return step -> step.phase().equals(phase);
    }
}

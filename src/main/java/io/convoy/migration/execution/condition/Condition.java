package io.convoy.migration.execution.condition;

/**
 * One thing that is wrong with a run, or that it waits for. Create it with {@link ConditionCode#toCondition}.
 *
 * @param code the name of a {@link ConditionCode}; a newer instance may have stored one that this release lacks
 * @param subject what it is about, such as {@code table:shop.carts}; empty for the run as a whole
 * @param title an imperative that "of CLUSTER" can follow
 * @param text what was found; lines after the first quote outside systems, and must not be logged
 * @param remedy what to do, with the safe way first
 */
public record Condition(
        String code,
        String subject,
        Effect effect,
        Concern concern,
        Certainty certainty,
        Audience audience,
        String title,
        String text,
        String remedy) {

    /** How sure Convoy is of the harm that the concern names. */
    public enum Certainty {
        /** The servers or the run's own actions show it. */
        OBSERVED,
        /** It may follow from what was found, or the diagnosis is only inferred. It is never reported as a fact. */
        POSSIBLE
    }

    /** Who may read the subject, the text and the remedy. */
    public enum Audience {
        /** Every caller who may read the run. */
        CLUSTER,
        /** Only callers who may read the whole fleet, because the condition reveals other clusters. */
        FLEET
    }

    public boolean hasCode(ConditionCode other) {
        return code.equals(other.name());
    }

    /** Returns whether a condition says that its step needs attention although it is still polled. The arguments are names, as in the API. */
    public static boolean isOverdue(String code, String effect) {
        return effect.equals(Effect.WARN.name())
                && (code.equals(RunCode.STEP_OVERDUE.name()) || code.equals(RunCode.POLL_FAILED.name()));
    }

    /** Returns whether this is the request to start stopped clients, which comes before everything else. */
    public boolean asksToStartClients() {
        return concern == Concern.CLIENTS && (hasCode(RunCode.ANSWER_AWAITED) || hasCode(RunCode.APPLICATIONS_AWAITED));
    }

    public Condition withSubject(String newSubject) {
        return new Condition(code, newSubject, effect, concern, certainty, audience, title, text, remedy);
    }

    public Condition withEffect(Effect newEffect) {
        return new Condition(code, subject, newEffect, concern, certainty, audience, title, text, remedy);
    }

    public Condition withConcern(Concern newConcern) {
        return new Condition(code, subject, effect, newConcern, certainty, audience, title, text, remedy);
    }

    public Condition withCertainty(Certainty newCertainty) {
        return new Condition(code, subject, effect, concern, newCertainty, audience, title, text, remedy);
    }

    public Condition withAudience(Audience newAudience) {
        return new Condition(code, subject, effect, concern, certainty, newAudience, title, text, remedy);
    }

    public Condition withTitle(String newTitle) {
        return new Condition(code, subject, effect, concern, certainty, audience, newTitle, text, remedy);
    }

    public Condition withText(String newText) {
        return new Condition(code, subject, effect, concern, certainty, audience, title, newText, remedy);
    }

    public Condition withRemedy(String newRemedy) {
        return new Condition(code, subject, effect, concern, certainty, audience, title, text, newRemedy);
    }
}

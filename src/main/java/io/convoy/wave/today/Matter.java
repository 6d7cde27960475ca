package io.convoy.wave.today;

import io.convoy.base.ClusterName;
import io.convoy.base.RunId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One thing that waits for somebody.
 *
 * @param clusters that wait because of it, the first ones first; empty where it is about none
 * @param wave that it is about; empty where it is about single clusters
 * @param run that it is about, if it is about one
 * @param act what somebody is to do, as an imperative
 * @param why in one sentence
 * @param instructions what to do by hand, in full; mostly none
 * @param command that does it, or that shows what has to be known first
 * @param since when it waits; empty where nobody has written that down
 */
public record Matter(
        Kind kind,
        List<ClusterName> clusters,
        Optional<String> wave,
        Optional<RunId> run,
        String act,
        String why,
        List<String> instructions,
        String command,
        Optional<Instant> since,
        HeldUp heldUp) {

    /** What is wanted of people. */
    public enum Kind {
        /** A run has a question. */
        ANSWER,
        /** A run waits for the operator to start, stop, reconfigure or delete nodes. */
        ACT,
        /** A run cannot go on by itself. */
        REPAIR,
        /** Somebody has paused a run. */
        RESUME,
        /** A plan waits for its approval. */
        REVIEW,
        /** A cluster has no plan. */
        PLAN,
        /** A wave could go on. */
        WAVE,
        /** A hold stands that does not end by itself. */
        HOLD,
        /** As the program is, clusters will never start. */
        PROGRAM,
        /** Messages do not reach somebody's automation. */
        WEBHOOK
    }

    public Matter {
        clusters = List.copyOf(clusters);
        instructions = List.copyOf(instructions);
    }

    /** A matter without instructions. */
    Matter(
            Kind kind,
            List<ClusterName> clusters,
            Optional<String> wave,
            Optional<RunId> run,
            String act,
            String why,
            String command,
            Optional<Instant> since,
            HeldUp heldUp) {
        this(kind, clusters, wave, run, act, why, List.of(), command, since, heldUp);
    }
}

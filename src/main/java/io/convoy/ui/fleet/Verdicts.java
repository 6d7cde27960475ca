package io.convoy.ui.fleet;

import io.convoy.program.decide.Phase;
import io.convoy.program.decide.WaveState;

/**
 * Predicts what a bulk action would do to a cluster.
 *
 * @param state the state of the target wave, if the action moves clusters to a wave
 */
record Verdicts(BulkOrder order, WaveState state) {

    private static final Verdict MOVED = Verdict.not("It has moved already");

    Verdict of(Candidate one) {
        return switch (order.action()) {
            case PLAN -> plan(one);
            case HOLD -> hold(one);
            case RELEASE -> release(one);
            case SKIP -> skip(one);
            case WAVE -> put(one);
        };
    }

    private static Verdict plan(Candidate one) {
        if (one.cluster().strategy() == null) {
            return Verdict.not("It has no target: set one in the inventory");
        }
        if (one.isMoving()) {
            return Verdict.not("It is moving, with the plan that was approved for it");
        }
        return one.hasMoved()
                ? MOVED
                : Verdict.will(
                        "Convoy reads the cluster and changes nothing there. You get a new revision of the plan if"
                                + " anything differs from the last one");
    }

    private static Verdict hold(Candidate one) {
        if (one.ownHold().isPresent()) {
            return Verdict.not("It is held already: " + one.ownHold().get().reason());
        }
        if (one.hasMoved()) {
            return MOVED;
        }
        return Verdict.will(
                one.isMoving()
                        ? "Its run stops at its next safe point, until an operator releases the hold; nothing is undone"
                        : "It does not start until an operator releases the hold");
    }

    private static Verdict release(Candidate one) {
        String wider = one.widerHold().map(hold -> hold.scope().value()).orElse("");
        if (one.ownHold().isEmpty()) {
            return Verdict.not(
                    wider.isEmpty()
                            ? "It is not held"
                            : "It has no hold of its own: the hold of " + wider + " keeps it still");
        }
        if (!wider.isEmpty()) {
            return Verdict.will("Its own hold goes; the hold of " + wider + " still keeps it");
        }
        return Verdict.will(
                one.isMoving() ? "Its run continues" : "It starts as soon as its wave, windows and limits allow it");
    }

    private static Verdict skip(Candidate one) {
        if (one.phase().filter(Phase.SKIPPED::equals).isPresent()) {
            return Verdict.not("It is skipped already");
        }
        if (one.isMoving()) {
            return Verdict.not("It is moving: pause its run, or roll it back");
        }
        return one.hasRunToItsEnd()
                ? MOVED
                : Verdict.will("Its wave continues without it, until an operator includes it again with ./convoy retry");
    }

    private Verdict put(Candidate one) {
        String present = one.cluster().wave();
        if (order.wave().equals(present)) {
            return Verdict.not("It is in this wave already");
        }
        if (one.isMoving()) {
            return Verdict.not("It is moving, and stays in its wave");
        }
        if (one.hasMoved()) {
            return MOVED;
        }
        String from = present == null ? "It was in no wave" : "It leaves wave " + present;
        return Verdict.will(
                state == WaveState.PLANNED
                        ? from
                        : from + ". Wave " + order.wave()
                                + " was started before: the cluster waits until an operator starts the wave again");
    }
}

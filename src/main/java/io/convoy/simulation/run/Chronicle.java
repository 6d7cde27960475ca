package io.convoy.simulation.run;

import io.convoy.base.Actor;
import io.convoy.program.decide.Decision;
import io.convoy.program.decide.Hold;
import io.convoy.program.decide.HoldScope;
import io.convoy.program.decide.Situation;
import io.convoy.program.decide.WaveState;
import io.convoy.program.model.Member;
import java.time.Instant;
import java.util.List;

/** Receives the events of a simulated program. */
public interface Chronicle {

    /** A listener that ignores all events, for simulations of which only the result is needed. */
    Chronicle SILENT = new Chronicle() {};

    default void program(Instant at) {}

    default void wave(Instant at, String wave, WaveState state, String reason, Actor by) {}

    default void held(Hold hold) {}

    default void released(Instant at, HoldScope scope) {}

    /** Called for the audit actions {@code plan.approved}, {@code cluster.retried} and {@code cluster.skipped}. */
    default void cluster(Instant at, Member member, String act) {}

    /** Called for each audit action of a run. For step actions, it is called before the run enters its next state. */
    default void run(Instant at, Journey journey, String act, Actor by) {}

    default void decided(Instant at, List<Decision> decisions) {}

    /** Called after all events of one instant have been processed. */
    default void settled(Situation situation) {}
}

package io.convoy.program.simulation.run;

import io.convoy.common.base.Actor;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.model.ProgramMember;
import java.time.Instant;

/** Receives the events of a simulated fleet migration. */
public interface SimulationListener {

    /** A listener that ignores all events, for simulations of which only the result is needed. */
    SimulationListener NO_OP = new SimulationListener() {};

    default void onProgramLoaded(Instant at) {}

    default void onWaveStateChanged(Instant at, String wave, WaveState state, String reason, Actor actor) {}

    default void onHoldSet(Hold hold) {}

    default void onHoldRemoved(Instant at, HoldScope scope) {}

    /** Called for the audit actions {@code plan.approved}, {@code cluster.retried} and {@code cluster.skipped}. */
    default void onClusterAction(Instant at, ProgramMember member, String action) {}

    /**
     * Called for each event of a run that the real server would write to its audit log. For {@code step.*} events, the
     * run still has the state of the step that the event refers to.
     */
    default void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {}

    /**
     * Called before the simulator decides which clusters start. The {@code situation} argument is valid only during the
     * call.
     */
    default void beforeAdmission(ProgramSituation situation) {}

    /** Called after all events of one instant have been processed. */
    default void onInstantSettled(ProgramSituation situation) {}

    /** Reports what a run does from this instant on, which may lie ahead. Its calls for one run are in chronological order. */
    default void onTimeUse(Instant from, SimulatedRun run, TimeUse use) {}
}

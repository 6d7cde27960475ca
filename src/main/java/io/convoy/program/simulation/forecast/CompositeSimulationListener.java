package io.convoy.program.simulation.forecast;

import io.convoy.common.base.Actor;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.rules.admission.ProgramSituation;
import io.convoy.program.rules.admission.WaveState;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.simulation.run.SimulatedRun;
import io.convoy.program.simulation.run.SimulationListener;
import io.convoy.program.simulation.run.TimeUse;
import java.time.Instant;
import java.util.List;

/** Forwards every simulation event to several listeners. */
record CompositeSimulationListener(List<SimulationListener> listeners) implements SimulationListener {

    @Override
    public void onProgramLoaded(Instant at) {
        listeners.forEach(listener -> listener.onProgramLoaded(at));
    }

    @Override
    public void onWaveStateChanged(Instant at, String wave, WaveState state, String reason, Actor actor) {
        listeners.forEach(listener -> listener.onWaveStateChanged(at, wave, state, reason, actor));
    }

    @Override
    public void onHoldSet(Hold hold) {
        listeners.forEach(listener -> listener.onHoldSet(hold));
    }

    @Override
    public void onHoldRemoved(Instant at, HoldScope scope) {
        listeners.forEach(listener -> listener.onHoldRemoved(at, scope));
    }

    @Override
    public void onClusterAction(Instant at, ProgramMember member, String action) {
        listeners.forEach(listener -> listener.onClusterAction(at, member, action));
    }

    @Override
    public void onRunAction(Instant at, SimulatedRun run, String action, Actor actor) {
        listeners.forEach(listener -> listener.onRunAction(at, run, action, actor));
    }

    @Override
    public void beforeAdmission(ProgramSituation situation) {
        listeners.forEach(listener -> listener.beforeAdmission(situation));
    }

    @Override
    public void onInstantSettled(ProgramSituation situation) {
        listeners.forEach(listener -> listener.onInstantSettled(situation));
    }

    @Override
    public void onTimeUse(Instant from, SimulatedRun run, TimeUse use) {
        listeners.forEach(listener -> listener.onTimeUse(from, run, use));
    }
}

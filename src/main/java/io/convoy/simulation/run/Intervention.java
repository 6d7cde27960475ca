package io.convoy.simulation.run;

import io.convoy.program.decide.Hold;
import io.convoy.program.decide.HoldScope;
import java.time.Instant;

/** An operator's action at a given instant of a simulated program. */
sealed interface Intervention {

    Instant at();

    /** Sets a hold. */
    record SetHold(Hold hold) implements Intervention {
        @Override
        public Instant at() {
            return hold.setAt();
        }
    }

    /** Removes the hold on a scope. */
    record RemoveHold(Instant at, HoldScope scope) implements Intervention {}

    /** Stops admitting a wave's clusters and pauses its runs. */
    record PauseWave(Instant at, String wave) implements Intervention {}

    /** Continues admitting a wave's clusters and resumes its runs. */
    record ResumeWave(Instant at, String wave) implements Intervention {}
}

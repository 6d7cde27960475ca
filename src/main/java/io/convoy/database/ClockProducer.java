package io.convoy.database;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;

/** Chooses between the database's clock and the simulated clock of a sandbox. */
@Singleton
class ClockProducer {

    @Produces
    @Singleton
    Clock serverClock(SandboxMode sandbox, DatabaseClock databaseClock, SimulatedClock simulatedClock) {
        return sandbox.isEnabled() ? simulatedClock : databaseClock;
    }

    @Produces
    @Singleton
    @WallTime
    Clock wallClock(SandboxMode sandbox, DatabaseClock databaseClock, Clock serverClock) {
        return sandbox.isEnabled() ? databaseClock : serverClock;
    }
}

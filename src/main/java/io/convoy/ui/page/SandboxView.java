package io.convoy.ui.page;

import io.convoy.database.SandboxMode;
import io.convoy.database.WallTime;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

/** Gives templates the state of a sandbox, as {@code inject:sandbox}. */
@Named("sandbox")
@Singleton
public class SandboxView {

    private final SandboxMode sandbox;
    private final Clock serverClock;
    private final Clock wallClock;

    SandboxView(SandboxMode sandbox, Clock serverClock, @WallTime Clock wallClock) {
        this.sandbox = sandbox;
        this.serverClock = serverClock;
        this.wallClock = wallClock;
    }

    public boolean enabled() {
        return sandbox.isEnabled();
    }

    public int speed() {
        return sandbox.speed();
    }

    /** Shifts a real time, such as that of a node's last probe, so that a page shows its true distance from now. */
    public Instant onServerClock(Instant wallTime) {
        return sandbox.isEnabled()
                ? wallTime.plus(Duration.between(wallClock.instant(), serverClock.instant()))
                : wallTime;
    }
}

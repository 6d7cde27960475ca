package io.convoy.database;

import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Reports the server as not ready while runs are stalled because database writes fail, even if reads still succeed. */
@Readiness
@Singleton
class RunsHealth implements HealthCheck {

    private final DatabaseOutageReporter lost;

    RunsHealth(DatabaseOutageReporter lost) {
        this.lost = lost;
    }

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder answer = HealthCheckResponse.named("Runs");
        return lost.standstill()
                .map(standstill -> answer.down()
                        .withData("standingStillSince", standstill.since().toString())
                        .withData("reason", standstill.reason()))
                .orElseGet(answer::up)
                .build();
    }
}

package io.convoy.kubernetes.client;

import io.convoy.execution.run.Outcome;
import java.time.Duration;
import java.util.function.Supplier;

/** Converts Kubernetes API errors into step outcomes. */
public final class PatientLook {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);
    private static final Duration LOOK_LATER = Duration.ofSeconds(15);

    private PatientLook() {}

    /**
     * Runs one poll of a step. If the API server is unavailable the step waits, because an outage of several minutes
     * harms no node. If it rejects a request, the step is blocked until an operator fixes the cause.
     */
    public static Outcome patiently(Supplier<Outcome> look) {
        try {
            return look.get();
        } catch (KubernetesTrouble e) {
            String why = String.valueOf(e.getMessage());
            return e.isRefusal() ? new Outcome.Blocked(why, LOOK_LATER) : Outcome.waiting(why, LOOK_AGAIN);
        }
    }
}

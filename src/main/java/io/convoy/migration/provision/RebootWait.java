package io.convoy.migration.provision;

import io.convoy.migration.execution.notes.NetworkStatus;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;

/** The run note with the time since which a step's provisioner has not reached a machine. A reboot outlasts the step's attempts. */
public record RebootWait(Instant since, Instant latest) {

    private static final NoteKey<RebootWait> KEY = new NoteKey<>("provisioner/reboot-wait", RebootWait.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(20);

    /** Returns a wait for as long as a reboot can take, and then a failed attempt. */
    public static Outcome waitOrRetry(String failure, StepContext context) {
        Instant now = context.now();
        Instant earliest = now.minus(NetworkStatus.LONGEST_REBOOT);
        NoteKey<RebootWait> key = KEY.child(context.step());
        Instant since = context.notes()
                .find(key)
                .filter(wait -> wait.latest().isAfter(earliest))
                .map(RebootWait::since)
                .orElse(now);
        context.notes().put(key, new RebootWait(since, now));
        return since.isAfter(earliest)
                ? Outcome.waiting(
                        "Waits for a machine that may be rebooting. "
                                + failure.lines().findFirst().orElse(""),
                        POLL_INTERVAL)
                : Outcome.retry(failure);
    }
}

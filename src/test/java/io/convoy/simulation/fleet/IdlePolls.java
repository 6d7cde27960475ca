package io.convoy.simulation.fleet;

import com.google.common.base.CharMatcher;
import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.World;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Leaves out the polls of a run while nothing ends on its cluster. Windows usually change on the hour, so only a waiting run skips that poll. */
final class IdlePolls {

    private static final Duration WITHHELD_INTERVAL = Duration.ofMinutes(30);
    private static final Duration TEAM_INTERVAL = Duration.ofHours(4);
    private static final Duration FINAL_INTERVAL = Duration.ofMinutes(15);
    private static final int TEAM_BACKOFF = 5;

    /** What a polled step waits for. */
    enum Wait {
        CLUSTER,
        TEAM,
        END_OF_QUIET_TIME
    }

    private final World world;
    private Optional<Instant> nextCompletion = Optional.empty();
    private Instant changedAt = VirtualTime.now();
    private String activity = "";

    IdlePolls(World world) {
        this.world = world;
    }

    void noticeChange() {
        changedAt = VirtualTime.now();
    }

    /** Returns when to poll a run that the latest poll has left at its step. */
    Instant postpone(Instant requested, boolean wasCalled, String message, Wait wait) {
        Instant now = VirtualTime.now();
        Instant nextHour = now.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofHours(1));
        if (!wasCalled) {
            noticeChange();
            return Collections.min(List.of(nextHour, now.plus(WITHHELD_INTERVAL)));
        }
        Optional<Instant> previousCompletion = nextCompletion;
        String previousActivity = activity;
        nextCompletion = world.findNextCompletion();
        activity = CharMatcher.inRange('0', '9').removeFrom(message);
        if (nextCompletion.isEmpty() && (previousCompletion.isPresent() || !activity.equals(previousActivity))) {
            noticeChange();
        }
        boolean awaitsTeam = wait == Wait.TEAM;
        Instant useful = nextCompletion.orElseGet(() -> now.plus(
                awaitsTeam
                        ? VirtualTime.since(changedAt).multipliedBy(TEAM_BACKOFF)
                        : world.backOff(VirtualTime.since(changedAt))));
        Instant latest = awaitsTeam
                ? now.plus(TEAM_INTERVAL)
                : Collections.min(
                        List.of(nextHour, now.plus(wait == Wait.CLUSTER ? world.longestSkip() : FINAL_INTERVAL)));
        return requested.isAfter(now)
                ? Collections.max(List.of(requested, Collections.min(List.of(useful, latest))))
                : requested;
    }
}

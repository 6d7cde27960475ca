package io.convoy.program.times;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;

/**
 * Converts the local times of windows and freezes to instants. A time in a daylight saving gap maps to the moment when
 * the clocks go forward.
 */
final class WallClock {

    private WallClock() {}

    static Instant instant(LocalDateTime local, ZoneId zone) {
        ZoneOffsetTransition change = zone.getRules().getTransition(local);
        return change != null && change.isGap()
                ? change.getInstant()
                : local.atZone(zone).toInstant();
    }
}

package io.convoy.api.program;

import io.convoy.program.decide.Hold;
import io.convoy.wave.people.Holds;
import java.time.Instant;
import java.util.Optional;

/**
 * A hold that stands; {@code until} is absent where somebody must let go.
 *
 * @param clusters how many it keeps still
 */
public record HoldView(
        String scope, long clusters, String reason, Optional<Instant> until, String setBy, Instant setAt) {
    static HoldView of(Holds.Standing standing) {
        Hold hold = standing.hold();
        return new HoldView(
                hold.scope().value(), standing.clusters(), hold.reason(), hold.until(), hold.setBy(), hold.setAt());
    }
}

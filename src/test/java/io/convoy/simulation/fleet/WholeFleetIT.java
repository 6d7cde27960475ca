package io.convoy.simulation.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.OnVirtualTime;
import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Moves the 212 clusters of the sample under its program. */
@Tag("nightly")
@ExtendWith(OnVirtualTime.class)
class WholeFleetIT {

    static LongStream seeds() {
        return LongStream.iterate(Long.getLong("convoy.seed", 1), seed -> seed + 1)
                .limit(Integer.getInteger("convoy.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theFleetMovesAsForecastAndWithFewActions(long seed) throws IOException {
        FleetResult result = FleetCommand.move(FleetScenario.readSample(seed));

        assertThat(result.hasPassed()).as("%s%n%s", result.failures(), result).isTrue();
        assertThat(result.percentError(result.onFirstDay())).isBetween(-15.0, 15.0);
        assertThat(result.percentError(result.afterPilots())).isBetween(-10.0, 10.0);
        assertThat(result.percentWithinP90()).isBetween(80.0, 97.0);
        assertThat(result.actionsPerCluster()).isLessThanOrEqualTo(3);
        assertThat(result.days()).isLessThanOrEqualTo(180);
    }
}

package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.plan.model.PlanPhases;
import io.convoy.simulation.OnVirtualTime;
import io.convoy.simulation.Trace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares a plan's estimate of its last rollback with the simulated rollback, when the quiet time is a day. */
@Tag("slow")
@ExtendWith(OnVirtualTime.class)
class RollbackEstimateTest {

    @Test
    void aRollbackTakesAboutAsLongAsItsPlanSays() {
        assertThat(Strategy.listAll()).allSatisfy(strategy -> {
            Scenario scenario =
                    Scenario.parse(strategy.name() + " seed 1 gates=early answers=1m\nat point-of-no-return: rollback");
            List<PlanPhases.RollbackEstimate> estimates = PlanPhases.of(
                            strategy.createWorld(1, scenario.options()).plan())
                    .estimateRollbacks();
            PlanPhases.RollbackEstimate last = estimates.get(estimates.size() - 1);
            List<Instant> times = Simulation.run(scenario).trace().stream()
                    .filter(line -> line.text().startsWith("undo-"))
                    .map(Trace.Line::at)
                    .toList();

            assertThat(last.workTime().plus(last.operatorWait()))
                    .as(strategy.name())
                    .isCloseTo(Duration.between(times.get(0), times.get(times.size() - 1)), Duration.ofHours(5));
        });
    }
}

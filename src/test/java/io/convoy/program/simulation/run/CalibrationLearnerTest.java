package io.convoy.program.simulation.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class CalibrationLearnerTest {
    @Test
    void anUninterruptibleStepGetsTheNinetiethPercentileOfTwentySamplesAndAtLeastItsEstimate() {
        List<Double> ratios = new ArrayList<>(Collections.nCopies(17, 1.1));
        ratios.addAll(List.of(1.5, 9.0));
        assertThat(CalibrationLearner.computeP90(ratios)).isEqualTo(2);

        ratios.add(1.4);
        assertThat(CalibrationLearner.computeP90(ratios)).isEqualTo(1.4);
        assertThat(CalibrationLearner.computeP90(Collections.nCopies(50, 0.1))).isEqualTo(1);
    }
}

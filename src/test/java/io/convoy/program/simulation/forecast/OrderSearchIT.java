package io.convoy.program.simulation.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.run.Program2023;
import io.convoy.program.simulation.run.RandomnessModel;
import io.convoy.program.simulation.run.SimulationResult;
import io.convoy.program.simulation.run.Simulator;
import java.util.List;
import org.junit.jupiter.api.Test;

class OrderSearchIT {

    private static final Program BEFORE = Program2023.program();
    private static final List<SchedulingSubject> FLEET = Program2023.fleet(BEFORE.durationModelOrDefault());

    private static final Program FOUND = ClusterOrderOptimizer.optimize(BEFORE, FLEET, Program2023.START_TIME);

    @Test
    void theProgramEndsSooner() {
        assertThat(end(FOUND).lastEnd()).isBefore(end(BEFORE).lastEnd());
        assertThat(DetailedSimulation.of(Program2023.scenario(FOUND, RandomnessModel.DETERMINISTIC), 1)
                        .unfinishedReasons())
                .isEmpty();
    }

    @Test
    void onlyTheOrderWithinWavesChanges() {
        ProgramRoster before = ProgramRoster.of(BEFORE, FLEET);
        ProgramRoster after = ProgramRoster.of(FOUND, FLEET);

        assertThat(FOUND.limits()).isEqualTo(BEFORE.limits());
        assertThat(FOUND.dependencies()).isEqualTo(BEFORE.dependencies());
        for (Wave wave : BEFORE.waves()) {
            assertThat(seated(after, wave, false)).containsExactlyInAnyOrderElementsOf(seated(before, wave, false));
            assertThat(seated(after, wave, true)).containsExactlyInAnyOrderElementsOf(seated(before, wave, true));
        }
    }

    @Test
    void theSameProgramGivesTheSameOrder() {
        assertThat(ClusterOrderOptimizer.optimize(BEFORE, FLEET, Program2023.START_TIME))
                .isEqualTo(FOUND);
    }

    private static SimulationResult end(Program program) {
        return Simulator.simulate(Program2023.scenario(program, RandomnessModel.DETERMINISTIC), 1);
    }

    private static List<SchedulingSubject> seated(ProgramRoster roster, Wave wave, boolean pilots) {
        return roster.members().stream()
                .filter(member -> member.wave().name().equals(wave.name()))
                .filter(member -> !pilots || member.isPilot())
                .map(ProgramMember::subject)
                .toList();
    }
}

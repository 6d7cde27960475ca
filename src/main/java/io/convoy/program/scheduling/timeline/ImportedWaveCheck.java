package io.convoy.program.scheduling.timeline;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.WaveCheck;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.scheduling.store.ProgramStore;
import io.convoy.program.simulation.forecast.WaveLabelWarnings;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Asks about an import's wave labels. */
@ApplicationScoped
class ImportedWaveCheck implements WaveCheck {

    private final ProgramStore programs;

    ImportedWaveCheck(ProgramStore programs) {
        this.programs = programs;
    }

    @Override
    public List<String> listQuestions(List<Cluster> imported) {
        return imported.stream().noneMatch(cluster -> cluster.labels().containsKey("wave"))
                ? List.of()
                : WaveLabelWarnings.list(
                        programs.readProgram(),
                        imported.stream()
                                .map(cluster -> SchedulingSubject.of(cluster, DurationModel.DEFAULT))
                                .toList());
    }
}

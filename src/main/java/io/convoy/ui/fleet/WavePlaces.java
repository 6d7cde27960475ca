package io.convoy.ui.fleet;

import io.convoy.base.Actor;
import io.convoy.base.ClusterName;
import io.convoy.base.Refusal;
import io.convoy.program.model.Program;
import io.convoy.wave.people.ProgramChange;
import io.convoy.wave.people.ProgramService;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves clusters to another wave of the program, in a single program change. */
@Singleton
class WavePlaces {

    private final ProgramService programs;

    WavePlaces(ProgramService programs) {
        this.programs = programs;
    }

    /**
     * Returns the clusters that would make the program invalid if they were moved with the others, each with the
     * reason. Nothing is stored.
     */
    Map<ClusterName, String> objections(List<ClusterName> clusters, String wave) {
        Map<ClusterName, String> objections = new HashMap<>();
        Program unused = placed(programs.readProgram().program(), clusters, wave, objections);
        return objections;
    }

    /** Assigns as many clusters as possible. A rejected list is bisected until the clusters at fault are found. */
    private Program placed(
            Program program, List<ClusterName> clusters, String wave, Map<ClusterName, String> objections) {
        Program changed = program.withClustersInWave(clusters, wave);
        Optional<String> objection = objection(changed);
        if (objection.isEmpty() || clusters.isEmpty()) {
            return changed;
        }
        if (clusters.size() == 1) {
            objections.put(clusters.get(0), objection.get());
            return program;
        }
        int half = clusters.size() / 2;
        Program first = placed(program, clusters.subList(0, half), wave, objections);
        return placed(first, clusters.subList(half, clusters.size()), wave, objections);
    }

    private Optional<String> objection(Program program) {
        try {
            programs.validateProgram(program);
            return Optional.empty();
        } catch (Refusal refusal) {
            return Optional.of(refusal.detail());
        }
    }

    void put(List<ClusterName> clusters, String wave, String why, Actor by) {
        ProgramService.VersionedProgram present = programs.readProgram();
        Program changed = present.program().withClustersInWave(clusters, wave);
        programs.replaceProgram(new ProgramChange(changed, Optional.of(present.version()), true, why), by);
    }
}

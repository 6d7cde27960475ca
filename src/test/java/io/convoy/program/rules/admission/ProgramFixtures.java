package io.convoy.program.rules.admission;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.run.TestSubjects;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Creates small programs and situations for tests. All their waves are started. */
public final class ProgramFixtures {

    static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private ProgramFixtures() {}

    public static List<SchedulingSubject> clusters(String... names) {
        return Arrays.stream(names).map(name -> cluster(name, Map.of())).toList();
    }

    /** Returns a cluster of three nodes with the given value in each given dimension. */
    public static SchedulingSubject cluster(String name, Map<Dimension, String> traits) {
        Map<Dimension, Set<String>> valuesByDimension = new HashMap<>();
        valuesByDimension.put(Dimension.FLEET, Set.of("fleet"));
        traits.forEach((dimension, value) -> valuesByDimension.put(dimension, Set.of(value)));
        return TestSubjects.of(new ClusterName(name), new ClusterTraits(valuesByDimension), 3, 1L << 30);
    }

    static Wave wave(String name, String... clusters) {
        return Wave.of(name, Stream.of(clusters).map(ClusterName::new).toList());
    }

    /** Returns a situation in which every cluster is waiting, unless {@code progressByCluster} has an entry for it. */
    static ProgramSituation situation(
            ProgramRoster roster, Map<String, ClusterProgress> progressByCluster, Hold... holds) {
        List<ClusterProgress> progressList = roster.members().stream()
                .map(member -> progressByCluster.getOrDefault(
                        member.cluster().value(), ClusterProgress.notStarted(Optional.empty())))
                .toList();
        return new ProgramSituation(progressList, allWavesStarted(roster.program()), List.of(holds), NOON);
    }

    static Map<String, WaveControlState> allWavesStarted(Program program) {
        Map<String, WaveControlState> waves = new HashMap<>();
        program.waves().forEach(wave -> waves.put(wave.name(), WaveControlState.STARTED));
        return waves;
    }

    static ClusterProgress migrating() {
        return ClusterProgress.of(Phase.MOVING, NOON.minusSeconds(60));
    }

    static ClusterProgress migratedAt(Instant time) {
        return ClusterProgress.of(Phase.SUCCEEDED, time);
    }

    static List<String> listStartedClusters(List<AdmissionDecision> decisions) {
        return decisions.stream()
                .filter(AdmissionDecision.Start.class::isInstance)
                .map(decision -> decision.cluster().value())
                .toList();
    }

    static WithholdReason findWithholdReason(String cluster, List<AdmissionDecision> decisions) {
        return decisions.stream()
                .filter(decision -> decision.cluster().value().equals(cluster))
                .map(AdmissionDecision.Withheld.class::cast)
                .findFirst()
                .orElseThrow()
                .reason();
    }
}

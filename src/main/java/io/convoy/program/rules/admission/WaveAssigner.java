package io.convoy.program.rules.admission;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.model.Dependency;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.rules.selection.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Assigns the clusters of a fleet to the waves of a program, which is the schedule of the fleet's migration. A wave is
 * a group of clusters that are started together, and each {@code SchedulingSubject} is one cluster.
 *
 * <p>Clusters that a wave lists by name are assigned first. Each remaining cluster goes to the first wave whose
 * selector matches it, or to none.
 */
final class WaveAssigner {

    /** A cluster's assignment to a wave, with its zero-based position in that wave. */
    record WaveAssignment(SchedulingSubject subject, Wave wave, int indexInWave) {}

    private WaveAssigner() {}

    /**
     * Assigns clusters to waves and returns them in the order in which they are considered for starting: by wave, and
     * within a wave by that wave's configured order.
     */
    static List<WaveAssignment> assignClusters(Program program, List<SchedulingSubject> fleet) {
        Map<ClusterName, SchedulingSubject> unassigned = fleet.stream()
                .collect(Collectors.toMap(
                        SchedulingSubject::name, Function.identity(), (a, b) -> a, LinkedHashMap::new));
        List<List<SchedulingSubject>> byWave = new ArrayList<>();
        for (Wave wave : program.waves()) {
            List<SchedulingSubject> namedClusters = new ArrayList<>();
            for (ClusterName name : wave.clusters()) {
                SchedulingSubject inventoryCluster = unassigned.remove(name);
                namedClusters.add(inventoryCluster == null ? SchedulingSubject.notInInventory(name) : inventoryCluster);
            }
            byWave.add(namedClusters);
        }
        List<WaveAssignment> assignments = new ArrayList<>();
        for (int i = 0; i < byWave.size(); i++) {
            List<SchedulingSubject> subjects = byWave.get(i);
            program.waves().get(i).select().ifPresent(selector -> moveSelectedClusters(selector, unassigned, subjects));
        }
        List<SchedulingSubject> pilots = new ArrayList<>();
        for (int i = 0; i < byWave.size(); i++) {
            Wave wave = program.waves().get(i);
            byWave.set(i, orderWithinWave(wave, program, byWave.get(i)));
            byWave.get(i).stream().limit(wave.pilotCount()).forEach(pilots::add);
        }
        Predicate<SchedulingSubject> isAwaitedByPilot = selectPrerequisites(pilots, program.dependencies());
        for (int i = 0; i < byWave.size(); i++) {
            Wave wave = program.waves().get(i);
            List<SchedulingSubject> ordered = new ArrayList<>(byWave.get(i));
            if (wave.order().equals(Optional.of(Wave.Order.LONGEST_FIRST))) {
                // A whole wave waits for its pilots, so their prerequisites start the longest chains. This wave keeps
                // its own pilots.
                ordered.subList(Math.min(wave.pilotCount(), ordered.size()), ordered.size())
                        .sort(Comparator.comparing(subject -> !isAwaitedByPilot.test(subject)));
            }
            for (int index = 0; index < ordered.size(); index++) {
                assignments.add(new WaveAssignment(ordered.get(index), wave, index));
            }
        }
        return assignments;
    }

    private static Predicate<SchedulingSubject> selectPrerequisites(
            List<SchedulingSubject> dependents, List<Dependency> rules) {
        Map<Dependency, Set<String>> sharedValues = new LinkedHashMap<>();
        rules.forEach(rule -> sharedValues.put(
                rule,
                dependents.stream()
                        .filter(rule.clusters()::matches)
                        .flatMap(dependent -> rule.listSharedValues(dependent).stream())
                        .collect(Collectors.toSet())));
        sharedValues.values().removeIf(Set::isEmpty);
        return subject -> sharedValues.entrySet().stream()
                .anyMatch(rule -> rule.getKey().after().matches(subject)
                        && !Collections.disjoint(rule.getValue(), rule.getKey().listSharedValues(subject)));
    }

    private static void moveSelectedClusters(
            Selector selector, Map<ClusterName, SchedulingSubject> unassigned, List<SchedulingSubject> waveClusters) {
        List<SchedulingSubject> selected = unassigned.values().stream()
                .filter(selector::matches)
                .sorted(Comparator.comparing(SchedulingSubject::name))
                .toList();
        selected.forEach(subject -> unassigned.remove(subject.name()));
        waveClusters.addAll(selected);
    }

    private static List<SchedulingSubject> orderWithinWave(
            Wave wave, Program program, List<SchedulingSubject> subjects) {
        return switch (wave.order().orElse(Wave.Order.LISTED)) {
            case LISTED -> subjects;
            case SMALLEST_FIRST ->
                subjects.stream()
                        .sorted(Comparator.comparingLong(SchedulingSubject::dataBytes)
                                .thenComparing(SchedulingSubject::name))
                        .toList();
            case LONGEST_FIRST -> LongestChain.sortLongestFirst(subjects, program.dependencies());
        };
    }
}

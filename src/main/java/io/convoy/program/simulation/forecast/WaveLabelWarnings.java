package io.convoy.program.simulation.forecast;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.ClusterNotes;
import io.convoy.inventory.model.Quoted;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the labels {@code wave} that cannot be read, contradict a program, or put production first. */
public final class WaveLabelWarnings {

    private WaveLabelWarnings() {}

    public static List<String> list(Program program, List<SchedulingSubject> fleet) {
        Map<ClusterName, String> listed = new HashMap<>();
        program.waves().forEach(wave -> wave.clusters().forEach(cluster -> listed.put(cluster, wave.name())));
        ClusterNotes notes = new ClusterNotes();
        Map<ClusterName, WaveLabel> production = new LinkedHashMap<>();
        List<String> stagingPositions = new ArrayList<>();
        for (SchedulingSubject cluster : fleet) {
            WaveLabel.findText(cluster).ifPresent(text -> {
                Optional<WaveLabel> label = WaveLabel.parse(text, program);
                Optional<String> wave =
                        Optional.ofNullable(listed.get(cluster.name())).or(() -> findSelectingWave(program, cluster));
                if (wave.filter(name -> isSelectedByLabel(program, name, text)).isEmpty()) {
                    findDoubt(text, label, wave).ifPresent(doubt -> notes.add(cluster.name(), doubt));
                }
                Set<String> environment = cluster.traits().valuesIn(Dimension.ENVIRONMENT);
                if (environment.contains("production")) {
                    label.ifPresent(found -> production.put(cluster.name(), found));
                } else if (environment.contains("staging")) {
                    label.map(WaveLabel::position).ifPresent(stagingPositions::add);
                }
            });
        }
        boolean hasUnlabelledStaging = fleet.stream()
                .anyMatch(cluster -> WaveLabel.findText(cluster).isEmpty()
                        && cluster.traits().valuesIn(Dimension.ENVIRONMENT).contains("staging"));
        String lastStaging =
                stagingPositions.stream().max(Comparator.naturalOrder()).orElse("");
        production.forEach((cluster, label) -> {
            if (hasUnlabelledStaging || label.position().compareTo(lastStaging) < 0) {
                notes.add(cluster, "The label wave puts production before a staging cluster. Check the order.");
            }
        });
        return notes.toLines();
    }

    /** Returns the warnings as comments for the top of a program file. */
    public static String toYamlComments(List<String> warnings) {
        return warnings.stream()
                .map(warning -> "# " + warning.replaceAll("[\\p{C}\\v]", " ") + "\n")
                .collect(Collectors.joining());
    }

    private static Optional<String> findSelectingWave(Program program, SchedulingSubject cluster) {
        return program.waves().stream()
                .filter(wave -> wave.select()
                        .filter(selector -> selector.matches(cluster))
                        .isPresent())
                .map(Wave::name)
                .findFirst();
    }

    /** A wave that selects {@code label:wave=1} agrees with that label, whatever its name is. */
    private static boolean isSelectedByLabel(Program program, String waveName, String text) {
        return program.waves().stream()
                .filter(wave -> wave.name().equals(waveName))
                .flatMap(wave -> wave.select().stream())
                .flatMap(selector -> selector.conditions().stream())
                .anyMatch(condition -> condition.field().equalsIgnoreCase("label:wave")
                        && condition.sign().equals("=")
                        && condition.values().contains(text));
    }

    private static Optional<String> findDoubt(String text, Optional<WaveLabel> label, Optional<String> wave) {
        if (wave.isEmpty()) {
            return label.isPresent()
                    ? Optional.empty()
                    : Optional.of(
                            "The label wave is " + Quoted.of(text)
                                    + ", so no wave is proposed. To schedule the cluster, write a number, 'pilot' or the name of one of the program's waves.");
        }
        return wave.filter(name -> label.filter(found -> found.name().equals(name)
                                || WaveLabel.findPosition(name).equals(Optional.of(found.position())))
                        .isEmpty())
                .map(name -> "The label wave is " + Quoted.of(text) + ", but the program has the cluster in " + name
                        + ", which decides. Edit the program, or propose its waves again.");
    }
}

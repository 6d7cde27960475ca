package io.convoy.program.simulation.forecast;

import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The wave that a cluster's label {@code wave} names.
 *
 * @param name the wave's name, such as {@code wave-2} for the labels {@code 2} and {@code Wave 2}
 * @param position a text by which waves sort into their order
 */
record WaveLabel(String name, String position) {

    static final Comparator<WaveLabel> ORDER =
            Comparator.comparing(WaveLabel::position).thenComparing(WaveLabel::name);

    private static final Pattern PILOT = Pattern.compile("(?i)(?:pilots?|canary)(?:[ _-]*wave)?[ _-]*(\\d{0,3})");
    private static final Pattern NUMBERED = Pattern.compile(
            "(?i)(?:(?:wave|phase|batch|group|stage|tranche|welle|vague|w|p)[ _#-]*)?"
                    + "(?:(\\d{1,3})(?:\\.(\\d{1,3}))?([a-z]?)|([a-h]))(?:[ :(–-]+(?:pilots?|dev|development|test|staging|prod|production)\\)?)?");
    private static final Pattern SEPARATORS = Pattern.compile("[^a-z0-9]+");

    static Optional<String> findText(SchedulingSubject cluster) {
        return cluster.traits().valuesIn(Dimension.ofLabel("wave")).stream()
                .filter(text -> !text.isBlank())
                .findFirst();
    }

    /** Reads a pilot, a number, a letter, or the name of one of the program's waves. Any other text has no place in an order. */
    static Optional<WaveLabel> parse(String text, Program program) {
        String words = SEPARATORS
                .matcher(text.toLowerCase(Locale.ROOT))
                .replaceAll(" ")
                .strip()
                .replace(' ', '-');
        String name = !words.isEmpty() && Character.isDigit(words.charAt(0)) ? "wave-" + words : words;
        return findPosition(text)
                .or(() -> text.contains("?") ? Optional.empty() : findPositionIn(program, name))
                .map(position -> new WaveLabel(name, position));
    }

    static Optional<String> findPosition(String text) {
        Matcher pilot = PILOT.matcher(text);
        if (pilot.matches()) {
            return Optional.of("0" + pad(pilot.group(1)));
        }
        Matcher wave = NUMBERED.matcher(text);
        return wave.matches()
                ? Optional.of("1" + pad(wave.group(1)) + pad(wave.group(2))
                        + Objects.requireNonNullElse(wave.group(3), wave.group(4))
                                .toLowerCase(Locale.ROOT))
                : Optional.empty();
    }

    /** A wave without a number stays behind the one that precedes it in the program. */
    private static Optional<String> findPositionIn(Program program, String name) {
        String position = "";
        for (Wave wave : program.waves()) {
            position = findPosition(wave.name()).orElse(position + "+");
            if (wave.name().equals(name)) {
                return Optional.of(position);
            }
        }
        return Optional.empty();
    }

    private static String pad(@Nullable String digits) {
        return digits == null ? "000" : "0".repeat(3 - digits.length()) + digits;
    }
}

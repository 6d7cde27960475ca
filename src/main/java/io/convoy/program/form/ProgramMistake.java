package io.convoy.program.form;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.convoy.base.ByteSize;
import io.convoy.base.ClusterName;
import io.convoy.base.Problem;
import io.convoy.inventory.file.NearestWord;
import io.convoy.program.selection.Selector;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates Jackson's errors for an invalid program into messages for the program's author. */
final class ProgramMistake {

    private static final Map<Class<?>, String> FORMS = Map.ofEntries(
            Map.entry(Duration.class, "a length of time such as 30m, 2d or PT30M"),
            Map.entry(Instant.class, "an instant such as 2026-12-01T00:00:00Z"),
            Map.entry(ZoneId.class, "a time zone such as Europe/Berlin"),
            Map.entry(LocalTime.class, "a time of day such as 08:00"),
            Map.entry(ByteSize.class, "a size such as 400MiB, with B, KiB, MiB, GiB or TiB"),
            Map.entry(
                    ClusterName.class,
                    "the name of a cluster; one that YAML takes for a number, or for yes or no, in quotes"),
            Map.entry(Selector.class, "conditions as one text, such as \"kind=kafka; tier=gold\""),
            Map.entry(int.class, "a whole number"),
            Map.entry(Integer.class, "a whole number"),
            Map.entry(Long.class, "a whole number"),
            Map.entry(Double.class, "a number such as 0.1"));

    private static final Pattern ABSENT =
            Pattern.compile("(?:Null value for|Missing required) creator property '(.+?)'.*");

    /**
     * The internal property of a selector. Jackson reports it as missing if the author wrote a mapping instead of a
     * string.
     */
    private static final String OF_SELECTORS = "text";

    private static final Pattern PLACE = Pattern.compile("line (\\d{1,9}), column (\\d{1,9})");

    private ProgramMistake() {}

    static Problem of(JsonProcessingException e) {
        // Report a syntax error where the parser stopped, not at the last known key.
        JsonProcessingException broken = e.getCause() instanceof JsonParseException cause ? cause : e;
        return broken instanceof JsonParseException ? syntax(broken) : JsonProblem.of(e, words(e));
    }

    /** Converts a syntax error. The YAML parser names several locations, and the last is where it failed. */
    private static Problem syntax(JsonProcessingException broken) {
        String message = broken.getOriginalMessage();
        Problem problem = JsonProblem.of(broken, syntax(message));
        Matcher place = PLACE.matcher(message);
        while (place.find()) {
            problem = new Problem(
                    Integer.parseInt(place.group(1)), Integer.parseInt(place.group(2)), "", problem.message());
        }
        return problem;
    }

    /** Returns the parser's message without its source excerpts and locations. */
    private static String syntax(String message) {
        return JsonProblem.withoutEvents(message)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith(" "))
                .collect(Collectors.joining(", ", "This is neither YAML nor JSON: ", ""));
    }

    private static String words(JsonProcessingException e) {
        if (e instanceof UnrecognizedPropertyException unknown) {
            return unknown(unknown);
        }
        if (e instanceof InvalidFormatException unfit) {
            return "'" + unfit.getValue() + "' is not valid here: write "
                    + form(unfit.getTargetType(), String.valueOf(unfit.getValue()));
        }
        if (e instanceof InvalidNullException) {
            return "This entry is empty: complete it, or remove it";
        }
        if (e.getCause() instanceof IllegalArgumentException told) {
            return JsonProblem.words(String.valueOf(told.getMessage()));
        }
        Matcher absent = ABSENT.matcher(e.getOriginalMessage());
        if (absent.matches()) {
            return absent.group(1).equals(OF_SELECTORS)
                    ? "Write " + form(Selector.class, "")
                    : "'" + absent.group(1) + "' is missing";
        }
        return e instanceof MismatchedInputException other ? shape(other) : JsonProblem.words(e.getOriginalMessage());
    }

    private static String unknown(UnrecognizedPropertyException unknown) {
        List<String> known = unknown.getKnownPropertyIds().stream()
                .map(Object::toString)
                .sorted()
                .toList();
        return "There is no '" + unknown.getPropertyName() + "' here: write one of " + String.join(", ", known)
                + meant(unknown.getPropertyName(), known);
    }

    /** Suggests the valid name that the input abbreviates, such as {@code Mon}, or else the most similar one. */
    private static String meant(String written, List<String> known) {
        return known.stream()
                .filter(word -> written.length() > 2 && word.regionMatches(true, 0, written, 0, written.length()))
                .findFirst()
                .or(() -> NearestWord.find(written, known))
                .map(near -> "; did you mean '" + near + "'?")
                .orElse("");
    }

    private static String shape(MismatchedInputException other) {
        Class<?> wanted = other.getTargetType();
        if (wanted != null && Collection.class.isAssignableFrom(wanted)) {
            return "Write a list here, as in [a, b]";
        }
        return wanted != null && FORMS.containsKey(wanted)
                ? "This is not valid here: write " + form(wanted, "")
                : "Write keys with values here, as in {name: pilots}";
    }

    private static String form(Class<?> type, String written) {
        if (type.isEnum()) {
            List<String> known =
                    Stream.of(type.getEnumConstants()).map(Object::toString).toList();
            return "one of " + String.join(", ", known) + meant(written, known);
        }
        return FORMS.getOrDefault(type, "another kind of value");
    }
}

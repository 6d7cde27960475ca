package io.convoy.program.form;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.convoy.base.Problem;
import io.convoy.base.Refusal;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Maps JSON pointers to positions in a program's text, so that problems can be reported with line and column. */
public final class ProgramPlaces {

    private static final YAMLFactory YAML = new YAMLFactory();

    private final Map<String, JsonLocation> places = new HashMap<>();

    private ProgramPlaces(String text) {
        try (JsonParser parser = YAML.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                String pointer = parser.getParsingContext().pathAsPointer().toString();
                places.putIfAbsent(pointer, parser.currentTokenLocation());
            }
        } catch (IOException e) {
            // Keep the locations found so far. The syntax error is reported separately.
            places.putIfAbsent("", JsonLocation.NA);
        }
    }

    /** Runs an action on a program's text. If the action rejects the program, each problem gets its line and column. */
    public static <T> T located(String text, Supplier<T> work) {
        try {
            return work.get();
        } catch (Refusal refusal) {
            if (refusal.kind() != Refusal.Kind.INVALID || refusal.problems().isEmpty()) {
                throw refusal;
            }
            ProgramPlaces places = new ProgramPlaces(text);
            List<Problem> problems =
                    refusal.problems().stream().map(places::located).toList();
            throw Refusal.invalid(refusal.detail(), problems);
        }
    }

    /** Adds a location to a problem. A missing element gets the location of its nearest existing parent. */
    private Problem located(Problem problem) {
        if (problem.pointer().isEmpty() && problem.line() > 0) {
            return problem;
        }
        String pointer = problem.pointer();
        while (!places.containsKey(pointer) && !pointer.isEmpty()) {
            pointer = pointer.substring(0, pointer.lastIndexOf('/'));
        }
        JsonLocation place = places.get(pointer);
        return place == null || place.getLineNr() < 1
                ? problem
                : new Problem(place.getLineNr(), place.getColumnNr(), problem.pointer(), problem.message());
    }
}

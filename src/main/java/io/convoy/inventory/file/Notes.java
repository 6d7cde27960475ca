package io.convoy.inventory.file;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects informational notes that show the operator how the files of an import were interpreted. Duplicate notes are
 * dropped.
 */
public final class Notes {

    private static final int MOST = 200;

    private final Set<String> recognised = new LinkedHashSet<>();
    private final Set<String> understood = new LinkedHashSet<>();
    private final Map<String, Place> guessed = new LinkedHashMap<>();
    private final Map<String, Place> left = new LinkedHashMap<>();
    private final Map<String, Place> questions = new LinkedHashMap<>();

    /** Notes the format that was detected for a file. */
    public void recognised(Place place, String what) {
        recognised.add(ofFile(place, what));
    }

    public void understood(Place place, String what) {
        understood.add(ofFile(place, what));
    }

    /** Notes a value that was inferred rather than stated in the file. */
    public void guessed(Place place, String what) {
        add(guessed, place, what);
    }

    /** Notes content that was not imported. */
    public void left(Place place, String what) {
        add(left, place, what);
    }

    /** Notes missing information that only the operator can supply. */
    public void question(Place place, String what) {
        add(questions, place, what);
    }

    public SourceReport report() {
        return new SourceReport(
                List.copyOf(recognised),
                List.copyOf(understood),
                placed(guessed),
                placed(left),
                List.copyOf(questions.keySet()));
    }

    private static void add(Map<String, Place> notes, Place place, String what) {
        if (notes.size() < MOST) {
            notes.putIfAbsent(what, place);
        }
    }

    /** Prefixes the text with the file's name, if it has one, as in {@code hosts.csv: a table}. */
    private static String ofFile(Place place, String what) {
        return place.file().isEmpty() ? what : place.file() + ": " + what;
    }

    /** Prefixes each note with its location, as in {@code line 4: this row is a total}. */
    private static List<String> placed(Map<String, Place> notes) {
        return notes.entrySet().stream()
                .map(one -> one.getValue().spot() + ": " + one.getKey())
                .toList();
    }
}

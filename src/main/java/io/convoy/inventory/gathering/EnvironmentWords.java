package io.convoy.inventory.gathering;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Maps common names for environments, such as {@code prod} or {@code uat}, to the inventory's three environments. */
public final class EnvironmentWords {

    private static final Map<String, String> WORDS = words(Map.of(
            "production", "production prod prd prodn productive produktion produccion live dr disasterrecovery",
            "staging",
                    "staging stage stg preprod preproduction preprd uat qa acceptance integration nonprod nonproduction nonprd",
            "development", "development dev devel test testing tst sandbox sbx entwicklung lab"));

    /**
     * Synonyms that are ignored inside longer names, because they have other meanings there. A cluster named {@code
     * test-results} may well be in production.
     */
    private static final List<String> AMBIGUOUS =
            List.of("live", "dr", "stage", "test", "testing", "tst", "lab", "acceptance", "integration", "productive");

    private static final int LONGEST = 256;

    private EnvironmentWords() {}

    private static Map<String, String> words(Map<String, String> synonyms) {
        Map<String, String> words = new HashMap<>();
        synonyms.forEach(
                (environment, all) -> Arrays.stream(all.split(" ")).forEach(word -> words.put(word, environment)));
        return words;
    }

    /** Returns the inventory's name for the environment; empty if the word is not a known synonym. */
    public static Optional<String> of(String word) {
        return Optional.ofNullable(WORDS.get(letters(word)));
    }

    /**
     * Returns the environment that a segment of the name indicates, as in {@code orders-stg-1}; empty if there is none
     * or more than one.
     */
    public static Optional<String> in(String name) {
        if (name.length() > LONGEST) {
            return Optional.empty();
        }
        String joined = name.toLowerCase(Locale.ROOT).replaceAll("(non|pre)[-_. ]?(pr)", "$1$2");
        List<String> meant = Arrays.stream(joined.split("[^a-z]+"))
                .filter(word -> !AMBIGUOUS.contains(word))
                .flatMap(word -> of(word).stream())
                .distinct()
                .toList();
        return meant.size() == 1 ? Optional.of(meant.get(0)) : Optional.empty();
    }

    private static String letters(String word) {
        return word.length() > LONGEST ? "" : word.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}]", "");
    }
}

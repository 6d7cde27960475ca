package io.convoy.inventory.store;

import io.convoy.common.base.Texts;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.targets.TargetField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Shows the values that decide a cluster's target, wave and tenant, so that an odd one stands out in a preview. */
final class DecidingValues {

    private static final int MAX_VALUES = 30;
    private static final int MAX_COMPARED_LENGTH = 64;
    private static final Pattern LEGAL_FORM = Pattern.compile("[ ,]+(ltd|limited|inc|llc|plc|corp|gmbh|ag)\\.?$");
    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");

    /** Shorter words, and the ends of words, often differ on purpose, as in "team-a" and "team-b". */
    private static final Pattern LONG_WORD = Pattern.compile("\\p{L}{6,}");

    private DecidingValues() {}

    /** Returns one line for each column, with the number of clusters for each value. The rarest values come first. */
    static List<String> describe(List<Cluster> clusters) {
        Map<String, Map<String, Integer>> counts = new TreeMap<>();
        Map<String, Integer> filled = new HashMap<>();
        clusters.forEach(cluster -> readColumns(cluster).forEach((column, values) -> {
            filled.merge(column, 1, Integer::sum);
            values.forEach(value ->
                    counts.computeIfAbsent(column, key -> new TreeMap<>()).merge(value, 1, Integer::sum));
        }));
        List<String> lines = new ArrayList<>();
        counts.forEach((column, values) -> {
            int empty = clusters.size() - filled.getOrDefault(column, 0);
            List<String> items = values.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .map(value -> Quoted.of(value.getKey()) + " (" + value.getValue() + ")")
                    .toList();
            lines.add(column + ": " + (empty == 0 ? "" : "empty (" + empty + "), ")
                    + Texts.abbreviateList(items, MAX_VALUES));
        });
        return lines;
    }

    private static Map<String, Set<String>> readColumns(Cluster cluster) {
        Map<String, Set<String>> columns = new HashMap<>(
                Map.of("environment", Set.of(cluster.environment().word()), "tier", Set.of(cluster.tier())));
        cluster.labels().forEach((label, value) -> TargetField.findByLabel(label)
                .filter(field -> field != TargetField.ADDRESSES)
                .map(TargetField::label)
                .or(() -> Optional.of(label).filter(Set.of("wave", "customer")::contains))
                .ifPresent(column ->
                        columns.computeIfAbsent(column, key -> new HashSet<>()).add(value)));
        return columns;
    }

    /** Asks about the imported names that resemble each other, or one of another stored cluster. Roles and selectors tell them apart. */
    static List<String> listNearDuplicates(List<Cluster> imported, List<Cluster> others) {
        return Stream.of(
                        compare(
                                "customers",
                                cluster -> Stream.ofNullable(cluster.labels().get("customer")),
                                imported,
                                others),
                        compare("teams", cluster -> cluster.owner().team().stream(), imported, others),
                        compare("tiers", cluster -> Stream.of(cluster.tier()), imported, others))
                .flatMap(questions -> questions)
                .toList();
    }

    private static Stream<String> compare(
            String subject, Function<Cluster, Stream<String>> column, List<Cluster> imported, List<Cluster> others) {
        Set<String> names = imported.stream().flatMap(column).collect(Collectors.toSet());
        Map<String, Set<String>> bySpelling = new TreeMap<>();
        Stream.concat(names.stream(), others.stream().flatMap(column))
                .distinct()
                .filter(name -> name.length() <= MAX_COMPARED_LENGTH)
                .forEach(name -> listSpellings(name).forEach(spelling -> bySpelling
                        .computeIfAbsent(spelling, key -> new TreeSet<>())
                        .add(name)));
        List<Set<String>> groups = bySpelling.values().stream()
                .filter(group -> group.size() > 1 && group.stream().anyMatch(names::contains))
                .distinct()
                .toList();
        return groups.stream()
                .filter(group ->
                        groups.stream().noneMatch(other -> other.size() > group.size() && other.containsAll(group)))
                .map(group -> "These count as different " + subject + ": "
                        + Texts.abbreviateList(group.stream().map(Quoted::of).toList(), MAX_VALUES)
                        + ". If they are one, spell them alike.");
    }

    /** Returns the simplified name, also with one letter left out. Names that differ by one typing error share such a spelling. */
    private static Stream<String> listSpellings(String name) {
        String text = LEGAL_FORM.matcher(name.toLowerCase(Locale.ROOT)).replaceFirst("");
        Stream<String> shortened = LONG_WORD.matcher(text).results().flatMap(word -> IntStream.range(
                        word.start() + 1, word.end() - 1)
                .mapToObj(index -> text.substring(0, index) + text.substring(index + 1)));
        return Stream.concat(Stream.of(text), shortened)
                .map(spelling -> SEPARATORS.matcher(spelling).replaceAll(""));
    }
}

package io.convoy.api.inventory;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.NearestWord;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The sort order of a list of clusters. Ties are broken by name.
 *
 * @param descending whether the order is reversed, which is written as a minus: {@code sort=-size}
 */
record ClusterOrder(Key key, boolean descending) {

    static final ClusterOrder BY_NAME = new ClusterOrder(Key.NAME, false);

    /** The columns by which clusters can be sorted. */
    public enum Key {
        NAME(Comparator.comparing(ClusterSummary::name)),
        KIND(Comparator.comparing(ClusterSummary::kind).thenComparing(ClusterSummary::version)),
        NODES(Comparator.comparingInt(ClusterSummary::nodes)),
        SIZE(Comparator.comparingLong(cluster -> cluster.dataSize() == null ? -1 : cluster.dataSize())),
        ENVIRONMENT(Comparator.comparing(ClusterSummary::environment)),
        TIER(Comparator.comparing(ClusterSummary::tier)),
        REGION(Comparator.comparing(cluster -> String.join(" ", cluster.regions()))),
        TEAM(Comparator.comparing(cluster -> String.valueOf(cluster.owner().team()))),
        STRATEGY(Comparator.comparing(cluster -> String.valueOf(cluster.strategy()))),
        WAVE(Comparator.comparing(cluster -> String.valueOf(cluster.wave()))),
        STATE(Comparator.comparing(ClusterSummary::state));

        // The comparators are stateless.
        @SuppressWarnings("ImmutableEnumChecker")
        private final Comparator<ClusterSummary> comparator;

        Key(Comparator<ClusterSummary> comparator) {
            this.comparator = comparator;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ClusterOrder parse(String text) {
        boolean descending = text.startsWith("-");
        String word = descending ? text.substring(1) : text;
        return Arrays.stream(Key.values())
                .filter(key -> key.word().equals(word))
                .findFirst()
                .map(key -> new ClusterOrder(key, descending))
                .orElseThrow(() -> Refusal.invalidAt("", "Clusters cannot be sorted by '" + word + "': " + near(word)));
    }

    private static String near(String word) {
        List<String> known = Arrays.stream(Key.values()).map(Key::word).toList();
        return NearestWord.find(word, known)
                .map(near -> "did you mean " + near + "?")
                .orElse("write one of " + String.join(", ", known));
    }

    Comparator<ClusterSummary> comparator() {
        Comparator<ClusterSummary> order = descending ? key.comparator.reversed() : key.comparator;
        return order.thenComparing(ClusterSummary::name);
    }
}

package io.convoy.inventory.gathering;

import io.convoy.inventory.file.Item;
import io.convoy.inventory.file.Item.Entry;
import io.convoy.inventory.file.Item.Mapping;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.file.Item.Sequence;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Quoted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Merges the rows of one cluster into the tree that the native YAML format would have for it. */
final class GatheredCluster {

    private static final Map<String, String> COLUMNS = Map.of("name", "cluster", "kind", "kind", "version", "version");
    private static final List<Column> OWN = List.of(Column.KIND, Column.VERSION, Column.ENVIRONMENT, Column.TIER);
    private static final List<Column> OF_OWNER = List.of(Column.TEAM, Column.CONTACT);

    private final Place place;
    private final Problems problems;
    private final Spelling spelling;
    private final Facts own;
    private final Facts owner;
    private final Facts labels;
    private final GatheredWays ways;
    private final GatheredSizes sizes;
    private final GatheredDatacenters datacenters;
    private boolean ofTable = true;
    private boolean saysEnvironment = true;

    /**
     * The environments inferred from the names of groups, modules and files. An explicitly stated environment overrides
     * them.
     */
    private final Map<String, Scalar> guessed = new LinkedHashMap<>();

    GatheredCluster(FactRow first, String name, SourceMapping mapping, Problems problems) {
        this.place = first.place();
        this.problems = problems;
        this.spelling = new Spelling(problems.notes());
        String subject = "Cluster " + Quoted.of(name);
        this.own = new Facts(subject, problems);
        this.owner = new Facts(subject, problems);
        this.labels = new Facts(subject, problems);
        this.ways = new GatheredWays(subject, problems);
        this.sizes = new GatheredSizes(subject, problems);
        this.datacenters = new GatheredDatacenters(subject, mapping, problems);
        if (!name.isEmpty()) {
            own.add(
                    "name",
                    new Scalar(first.fact(Column.CLUSTER).map(Scalar::place).orElse(place), name));
        }
    }

    void add(FactRow row) {
        ofTable &= row.isOfTable();
        OWN.stream()
                .filter(column -> !row.isGuessed(column) || column != Column.ENVIRONMENT)
                .forEach(column ->
                        row.fact(column).ifPresent(fact -> own.add(column.header(), spelling.of(column, fact))));
        if (row.isGuessed(Column.ENVIRONMENT)) {
            row.fact(Column.ENVIRONMENT).ifPresent(fact -> guessed.putIfAbsent(fact.text(), fact));
        }
        OF_OWNER.forEach(column -> row.copy(column, owner, column.header()));
        if (row.isHost()) {
            labels.differ();
        }
        row.labels().forEach(labels::add);
        sizes.add(row);
        ways.add(row);
        datacenters.add(row);
    }

    /**
     * Fills missing values from the mapping and guesses the environment. For tool output it then reports the required
     * values that are still missing; a table's are reported by column name later.
     */
    void complete(SourceMapping mapping) {
        OWN.stream().filter(column -> !own.has(column.header())).forEach(column -> mapping.value(column)
                .ifPresent(value -> own.add(column.header(), spelling.of(column, value))));
        OF_OWNER.forEach(column -> mapping.fill(column, owner, column.header()));
        saysEnvironment = own.has(Column.ENVIRONMENT.header());
        if (!saysEnvironment) {
            guessEnvironment();
        }
        if (!ofTable) {
            askForWhatIsMissing();
        }
    }

    /**
     * Infers the environment from the rows' guesses or the cluster's name, and notes the result. The default is
     * production, which is the safe choice.
     */
    private void guessEnvironment() {
        if (!guessed.isEmpty()) {
            Scalar first = guessed.values().iterator().next();
            own.add(Column.ENVIRONMENT.header(), first);
            checkGuesses();
            return;
        }
        Optional<String> named = EnvironmentWords.in(own.text("name"));
        named.ifPresent(environment -> own.add(Column.ENVIRONMENT.header(), new Scalar(place, environment)));
        problems.notes()
                .guessed(
                        place,
                        named.map(environment -> "environment '" + environment + "': the cluster is called "
                                        + Quoted.of(own.text("name")))
                                .orElse("a cluster counts as production if no file gives its environment"));
    }

    /**
     * Reports rows that seem to belong to different environments. Staging often has the same cluster name as
     * production, and their nodes must not be merged.
     */
    private void checkGuesses() {
        if (guessed.size() > 1) {
            String environments = String.join(" and in ", guessed.keySet());
            problems.add(
                    place,
                    "Cluster " + Quoted.of(name()) + " seems to be in " + environments
                            + ": if these are several clusters, give them different names; if it is one, set its"
                            + " environment in a mapping (--mapping FILE): 'values: {environment: production}'");
        }
    }

    String name() {
        return own.text("name");
    }

    /**
     * Returns whether a file or the mapping states the environment. A guessed environment never replaces a stored one.
     */
    boolean saysEnvironment() {
        return saysEnvironment;
    }

    private void askForWhatIsMissing() {
        String name = own.has("name") ? Quoted.of(own.text("name")) : "the cluster";
        if (!own.has("name")) {
            problems.add(
                    place,
                    "The files do not name the cluster: set it in a mapping (--mapping FILE), as in 'values: {cluster:"
                            + " orders}'");
        }
        if (!own.has("kind")) {
            problems.add(
                    place,
                    "The files do not say whether " + name + " is a cassandra or a kafka cluster: set it in a mapping"
                            + " (--mapping FILE), as in 'values: {kind: kafka}'");
        } else if (!own.has("version")) {
            problems.add(
                    place,
                    "The files do not say which version " + name + " has: set it in a mapping (--mapping FILE), as in"
                            + " 'values: {version: 1.2.3}', or import it together with a file that has the version");
        }
        if (datacenters.isEmpty()) {
            problems.add(place, "The files list no node of " + name + ": import them together with one that does");
        }
    }

    Item tree() {
        Map<String, Entry> entries = new LinkedHashMap<>(own.entries());
        sizes.total(place).ifPresent(size -> put(entries, "dataSize", size));
        put(entries, "owner", new Mapping(place, owner.entries(), Map.of()));
        put(entries, "labels", new Mapping(place, labels.entries(), Map.of()));
        put(entries, "datacenters", new Sequence(place, datacenters.trees(ofTable)));
        ways.access(place).ifPresent(access -> put(entries, "access", access));
        if (!ofTable && !entries.containsKey("access")) {
            problems.notes()
                    .question(
                            place,
                            "Cluster " + Quoted.of(own.text("name"))
                                    + ": no file says how Convoy can reach it. Write the result to a file (--write"
                                    + " FILE) and add access.contactPoints");
        }
        ways.metadata(place).ifPresent(metadata -> put(entries, "metadata", metadata));
        return new Mapping(place, entries, COLUMNS);
    }

    static void put(Map<String, Entry> entries, String key, Item value) {
        entries.put(key, new Entry(value.place(), value));
    }
}

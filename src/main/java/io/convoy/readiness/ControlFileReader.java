package io.convoy.readiness;

import io.convoy.base.ByteSize;
import io.convoy.base.NearestWord;
import io.convoy.base.Refusal;
import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceItem;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.file.TextDecoder;
import io.convoy.inventory.file.YamlTreeParser;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.table.CsvRows;
import io.convoy.program.decide.HoldScope;
import io.convoy.readiness.Control.Milestone;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a list of readiness controls from YAML, JSON or CSV. If the file has problems, it throws a {@code Refusal} that
 * lists all of them.
 */
final class ControlFileReader {
    private static final ByteSize MAX_SIZE = ByteSize.parse("1MiB");
    private static final int MAX_DEPTH = 6;
    private static final List<String> KEYS =
            List.of("id", "title", "owner", "due", "requiredBy", "before", "state", "evidence", "reason", "until");
    /** The keys that appear only in API responses. They are ignored, so that a response can be edited and imported. */
    private static final List<String> READ_ONLY_KEYS = List.of("decidedBy", "decidedAt", "problem", "waitingClusters");

    private static final Pattern YAML_START = Pattern.compile("(?:\\s*#.*\\R)*+\\s*(?:[-{\\[%]|\\w+:)");

    private final ProblemCollector problems = new ProblemCollector("list of controls");
    private final Set<String> ids = new HashSet<>();
    private final Predicate<HoldScope> exists;

    /**
     * A control as the file describes it. {@code status} is empty if the entry has no {@code state}, in which case the
     * import keeps the stored status.
     */
    record Definition(
            String id,
            String title,
            String owner,
            Optional<LocalDate> due,
            List<String> requiredBy,
            Milestone before,
            Optional<ControlStatus> status) {}

    /** One CSV row or YAML list entry, as lookups by key. A blank value is returned as empty. */
    private record Entry(Function<String, Optional<String>> values, Function<String, SourceLocation> locations) {}

    private ControlFileReader(Predicate<HoldScope> exists) {
        this.exists = exists;
    }

    /** Reads a file. {@code exists} says whether a scope names a wave, cluster or region that Convoy knows. */
    static List<Definition> read(byte[] file, Predicate<HoldScope> exists) {
        TextDecoder.checkSize(file.length, MAX_SIZE);
        return new ControlFileReader(exists).readAll(file);
    }

    private List<Definition> readAll(byte[] file) {
        String text = TextDecoder.decodeAnyCharset(file, problems);
        List<Definition> definitions = (YAML_START.matcher(text).lookingAt() ? readYaml(text) : readCsv(text))
                .stream().map(this::bind).toList();
        problems.throwIfAny();
        return definitions;
    }

    private List<Entry> readCsv(String text) {
        Function<String, String> toColumn = key -> key.equals("requiredBy") ? "required_by" : key;
        List<String> columns = KEYS.stream().map(toColumn).toList();
        return CsvRows.read(text, columns.subList(0, 3), columns.subList(3, columns.size()), problems).stream()
                .map(row -> new Entry(toColumn.andThen(row::findText), toColumn.andThen(row::locate)))
                .toList();
    }

    private List<Entry> readYaml(String text) {
        SourceItem root = YamlTreeParser.read(text, problems, MAX_DEPTH);
        SourceItem list = root instanceof SourceItem.Mapping mapping
                ? mapping.findValue("controls")
                        .or(() -> mapping.findValue("items"))
                        .orElse(root)
                : root;
        if (!(list instanceof SourceItem.Sequence sequence)) {
            throw problems.addAndReject(list.place(), "Write the controls as a list below 'controls:'");
        }
        List<Entry> entries = new ArrayList<>();
        for (SourceItem item : sequence.items()) {
            if (item instanceof SourceItem.Mapping mapping) {
                entries.add(readYamlEntry(mapping));
            } else {
                problems.add(item.place(), "A control has keys and values, such as 'id: encryption'");
            }
        }
        return entries;
    }

    private Entry readYamlEntry(SourceItem.Mapping mapping) {
        Map<String, String> values = new HashMap<>();
        mapping.entries().forEach((key, entry) -> {
            if (KEYS.contains(key)) {
                values.put(
                        key,
                        readYamlText(entry.value(), key.equals("requiredBy")).strip());
            } else if (!READ_ONLY_KEYS.contains(key)) {
                problems.add(
                        entry.key(),
                        "A control has no key " + Quoted.of(key)
                                + NearestWord.find(key, KEYS)
                                        .map(word -> ": did you mean '" + word + "'?")
                                        .orElse(": remove it"));
            }
        });
        return new Entry(
                key -> Optional.ofNullable(values.get(key)).filter(value -> !value.isEmpty()),
                key -> mapping.findValue(key).orElse(mapping).place());
    }

    private String readYamlText(SourceItem item, boolean mayBeList) {
        if (item instanceof SourceItem.Scalar scalar) {
            return scalar.text();
        }
        if (mayBeList && item instanceof SourceItem.Sequence sequence) {
            return sequence.items().stream()
                    .map(element -> readYamlText(element, false))
                    .collect(Collectors.joining(" "));
        }
        if (!(item instanceof SourceItem.NullValue)) {
            problems.add(item.place(), "Write a single text here. Put it in quotes if it contains ': '");
        }
        return "";
    }

    private Definition bind(Entry entry) {
        return new Definition(
                require(entry, "id", this::parseId),
                require(entry, "title", ControlFileReader::parseLine),
                require(entry, "owner", ControlFileReader::parseLine),
                find(entry, "due", ControlStatus::parseDate),
                find(entry, "requiredBy", this::parseScopes).orElse(List.of()),
                find(entry, "before", Milestone::parse).orElse(Milestone.START),
                bindStatus(entry));
    }

    private Optional<ControlStatus> bindStatus(Entry entry) {
        int earlierProblems = problems.count();
        String evidence = entry.values().apply("evidence").orElse("");
        String reason = entry.values().apply("reason").orElse("");
        Optional<LocalDate> until = find(entry, "until", ControlStatus::parseDate);
        if (entry.values().apply("state").isEmpty() && !(evidence.isEmpty() && reason.isEmpty() && until.isEmpty())) {
            problems.add(
                    entry.locations().apply("state"),
                    "'state' is empty, so evidence, reason and until would be lost: write a state");
        }
        return find(entry, "state", ControlStatus.State::parse)
                .filter(state -> problems.count() == earlierProblems)
                .flatMap(state -> problems.tryParse(
                        entry.locations().apply("state"), () -> new ControlStatus(state, evidence, reason, until)));
    }

    private <T> Optional<T> find(Entry entry, String key, Function<String, T> parser) {
        return entry.values()
                .apply(key)
                .flatMap(text -> problems.tryParse(entry.locations().apply(key), () -> parser.apply(text)));
    }

    private String require(Entry entry, String key, Function<String, String> parser) {
        if (entry.values().apply(key).isEmpty()) {
            problems.add(entry.locations().apply(key), "'" + key + "' is missing: write one");
        }
        return find(entry, key, parser).orElse("");
    }

    private String parseId(String text) {
        if (!text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,63}")) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is not an id: write up to 64 letters, digits, dots and hyphens, such as CC6.1");
        }
        if (!ids.add(text)) {
            throw new IllegalArgumentException("An earlier control has the id '" + text + "': change one");
        }
        return text;
    }

    private static String parseLine(String text) {
        if (text.length() > ControlStatus.MAX_TEXT_LENGTH || text.contains("\0")) {
            throw new IllegalArgumentException(
                    "Write at most " + ControlStatus.MAX_TEXT_LENGTH + " printable characters");
        }
        return text;
    }

    private List<String> parseScopes(String text) {
        List<String> scopes = new ArrayList<>();
        for (String word : text.split("[\\s,;]+", -1)) {
            if (!word.isEmpty()) {
                scopes.add(parseScope(word).value());
            }
        }
        return scopes;
    }

    private HoldScope parseScope(String word) {
        HoldScope scope;
        try {
            scope = HoldScope.parse(word);
        } catch (Refusal e) {
            throw new IllegalArgumentException(e.detail(), e);
        }
        if (!exists.test(scope)) {
            throw new IllegalArgumentException(
                    "There is no " + Quoted.of(word) + ", so nothing would wait for this control: correct the name");
        }
        return scope;
    }
}

package io.convoy.inventory.importer.binding;

import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.NameFilter;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.SourcePart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads {@code target.topics} and {@code target.groups}. */
record SourcePartBinder(ProblemCollector problems) {
    private static final List<String> KEYS = List.of("include", "exclude");
    private static final Pattern TOPICS = Pattern.compile("[A-Za-z0-9._*-]{1,249}");
    private static final Pattern GROUPS = Pattern.compile("\\P{Cntrl}{1,249}");

    Optional<SourcePart> bind(FieldReader target, Optional<ClusterKind> kind) {
        if (target.isBlank("topics")) {
            problems.add(
                    target.place(),
                    "'topics' has no pattern: write 'include' or 'exclude', or remove it to move the whole cluster");
        }
        return target.findItem("topics").or(() -> target.findItem("groups")).map(item -> {
            if (kind.filter(found -> found != ClusterKind.KAFKA).isPresent()) {
                problems.add(item.place(), "'topics' and 'groups' are for kafka clusters: remove them");
            } else if (target.findRawText("strategy").equals(Optional.of("kafka-shared-cluster"))) {
                problems.add(item.place(), "A partial move needs the strategy kafka-mirror-maker or kafka-drain-out");
            }
            return new SourcePart(
                    bindFilter(target, "topics", TOPICS, "a topic's name with letters, digits, '.', '_' and '-'"),
                    bindFilter(target, "groups", GROUPS, "a group's name on one line"));
        });
    }

    private NameFilter bindFilter(FieldReader target, String key, Pattern syntax, String expected) {
        return target.findItem(key)
                .flatMap(item -> FieldReader.of(item, problems, KEYS))
                .map(fields -> {
                    // An empty list could mean everything or nothing.
                    List<SourceItem> included = fields.has("include") || fields.isBlank("include")
                            ? fields.readRequiredList("include")
                            : List.of();
                    NameFilter filter = new NameFilter(
                            bindPatterns(included, syntax, expected),
                            bindPatterns(fields.readList("exclude"), syntax, expected));
                    if (filter.equals(NameFilter.ALL) && fields.hasNoProblems()) {
                        problems.add(
                                fields.place(),
                                "'" + key + "' has no pattern: write 'include' or 'exclude', or remove it");
                    }
                    return filter;
                })
                .orElse(NameFilter.ALL);
    }

    private List<String> bindPatterns(List<SourceItem> items, Pattern syntax, String expected) {
        List<String> patterns = new ArrayList<>();
        for (SourceItem item : items) {
            if (item instanceof SourceItem.Scalar scalar
                    && syntax.matcher(scalar.text().strip()).matches()) {
                patterns.add(scalar.text().strip());
            } else {
                problems.add(
                        item.place(),
                        "Found "
                                + (item instanceof SourceItem.Scalar value
                                        ? Quoted.of(value.text())
                                        : item.description())
                                + ": write " + expected + ", in which only '*' stands for any text");
            }
        }
        return patterns;
    }
}

package io.convoy.inventory.importer.merge;

import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem.Entry;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.targets.TargetField;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates the target columns of one cluster's rows, and merges them into labels, separately for each datacenter. */
final class TargetAssembler {

    private final MergedFacts values;
    private final Map<String, Scalar> lists = new LinkedHashMap<>();

    /** These cells win over the other rows' values, so that the question is asked. */
    private final Map<String, Entry> unreadable = new LinkedHashMap<>();

    private final Set<String> datacenters = new HashSet<>();
    private final ProblemCollector problems;

    TargetAssembler(String subject, ProblemCollector problems) {
        this.values = new MergedFacts(subject, problems);
        this.problems = problems;
    }

    void add(FactRow row, String datacenter) {
        datacenters.add(datacenter);
        row.labels().forEach((label, cell) -> TargetField.findByLabel(label).ifPresent(field -> {
            Scalar stated = field == TargetField.PROVIDER
                    ? new ValueNormalizer(problems.notes()).normalize(Column.PROVIDER, cell)
                    : cell;
            String key = field.isPerDatacenter() && label.equals(field.label()) ? field.labelFor(datacenter) : label;
            if (field.findProblem(stated.text()).isPresent()) {
                unreadable.putIfAbsent(key, new Entry(cell.place(), cell));
            } else {
                addValue(row, field, key, new Scalar(cell.place(), field.parse(stated.text())));
            }
        }));
    }

    private void addValue(FactRow row, TargetField field, String key, Scalar value) {
        if (field == TargetField.ZONES || field == TargetField.ADDRESSES) {
            // A host's zone is kept even if it repeats, so that it stays beside that host's address.
            boolean isPaired = row.isHost()
                    && row.labels().containsKey(TargetField.ADDRESSES.label())
                    && !value.text().matches(".*,.*|[1-9]");
            lists.merge(key, value, (first, next) -> {
                Stream<String> items = TargetField.splitList(first.text() + "," + next.text()).stream();
                return new Scalar(
                        first.place(), (isPaired ? items : items.distinct()).collect(Collectors.joining(", ")));
            });
        } else if (field == TargetField.NODES && !row.isHost() && values.has(key)) {
            problems.add(
                    value.place(),
                    "The number of target nodes is that of the whole datacenter: state it in only one of its rows");
        } else {
            values.add(key, value);
        }
    }

    /** Returns the labels. They name their datacenter only if the cluster has several. */
    Map<String, Entry> buildLabels() {
        lists.forEach(values::add);
        Map<String, Entry> labels = new LinkedHashMap<>();
        Map<String, Entry> entries = new LinkedHashMap<>(values.entries());
        entries.putAll(unreadable);
        entries.forEach((key, entry) -> labels.put(datacenters.size() == 1 ? key.replaceFirst("/.*", "") : key, entry));
        return labels;
    }
}

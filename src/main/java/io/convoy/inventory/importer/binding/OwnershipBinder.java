package io.convoy.inventory.importer.binding;

import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceItem;
import io.convoy.inventory.importer.syntax.SourceItem.Entry;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.ValueSyntax;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads a cluster's environment, tier, owner and labels. */
final class OwnershipBinder {

    static final List<String> OWNER_KEYS = List.of("team", "contact");

    private final ProblemCollector problems;
    private final InventoryDefaults defaults;

    OwnershipBinder(ProblemCollector problems, InventoryDefaults defaults) {
        this.problems = problems;
        this.defaults = defaults;
    }

    Ownership bind(FieldReader cluster) {
        return new Ownership(
                cluster.readOptional("environment", defaults.findValue("environment"), Environment::parse)
                        .orElse(Environment.PRODUCTION),
                cluster.readOptional("tier", defaults.findValue("tier"), ValueSyntax::requireIdentifier)
                        .orElse(Ownership.DEFAULT_TIER),
                bindOwner(cluster),
                bindLabels(cluster));
    }

    private Owner bindOwner(FieldReader cluster) {
        return cluster.findItem("owner")
                .or(() -> defaults.findValue("owner"))
                .flatMap(item -> FieldReader.of(item, problems, OWNER_KEYS))
                .map(ownerFields ->
                        new Owner(bindOwnerField(ownerFields, "team"), bindOwnerField(ownerFields, "contact")))
                .orElse(Owner.UNKNOWN);
    }

    private Optional<String> bindOwnerField(FieldReader owner, String key) {
        return owner.readOptional(key, defaults.findOwnerField(key), Function.identity());
    }

    private Map<String, String> bindLabels(FieldReader cluster) {
        Map<String, String> labels = new TreeMap<>();
        defaults.findValue("labels").ifPresent(item -> collectLabels(item, labels));
        cluster.findItem("labels").ifPresent(item -> collectLabels(item, labels));
        return labels;
    }

    private void collectLabels(SourceItem item, Map<String, String> labels) {
        if (!(item instanceof Mapping mapping)) {
            problems.add(item.place(), "'labels' must be keys and values, not " + item.description());
            return;
        }
        mapping.entries().forEach((key, entry) -> bindLabel(key, entry).ifPresent(value -> labels.put(key, value)));
    }

    private Optional<String> bindLabel(String key, Entry entry) {
        if (entry.value() instanceof Scalar scalar) {
            return Optional.of(scalar.text());
        }
        if (entry.value().isNothing()) {
            problems.notes().addIgnored(entry.key(), "label " + Quoted.of(key) + " has no value");
            return Optional.empty();
        }
        String actualType = entry.value().description();
        problems.add(entry.value().place(), "Label " + Quoted.of(key) + " must be a single value, not " + actualType);
        return Optional.empty();
    }
}

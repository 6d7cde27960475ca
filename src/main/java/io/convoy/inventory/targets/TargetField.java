package io.convoy.inventory.targets;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Provisioning;
import io.convoy.inventory.model.Quoted;
import io.convoy.inventory.model.ValueSyntax;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value of a target that a table's column or the console's form can state by itself. A cluster keeps it in a label, such
 * as {@code target-region}, or {@code target-region/dc2} for one of its datacenters.
 */
public enum TargetField {
    STRATEGY,
    PROVISIONER,
    VERSION,
    DATACENTER,
    PROVIDER,
    REGION,
    ZONES,
    NODES,
    NODE_SIZE,
    ADDRESSES;

    /** The region of a datacenter that deliberately gets no target. */
    public static final String STAY = "stay";

    public static final String LABEL_PREFIX = "target-";

    /** A provider and its region. Neither {@code n/a} nor a choice such as {@code us-east1/us-east4} is one. */
    private static final Pattern PLACE = Pattern.compile("[A-Za-z][\\w-]*[A-Za-z] ?/ ?[\\w.-]{2,}");

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    public String word() {
        return word;
    }

    private String title() {
        return "Target " + word.replace('-', ' ');
    }

    public String label() {
        return LABEL_PREFIX + word();
    }

    public String labelFor(String datacenter) {
        return label() + "/" + datacenter;
    }

    public boolean isPerDatacenter() {
        return this != STRATEGY && this != PROVISIONER && this != VERSION;
    }

    public static Optional<TargetField> findByLabel(String label) {
        return label.startsWith(LABEL_PREFIX)
                ? Arrays.stream(values())
                        .filter(field -> label.equals(field.label())
                                || (field.isPerDatacenter() && label.startsWith(field.labelFor(""))))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the valid values that the labels state for the successor of a datacenter. A table without a
     * datacenter column names it by its region. */
    public static Map<TargetField, String> readDatacenterValues(Map<String, String> labels, Datacenter source) {
        Map<TargetField, String> values = new EnumMap<>(TargetField.class);
        for (TargetField field : values()) {
            field.findText(labels, source)
                    .filter(text ->
                            field.isPerDatacenter() && field.findProblem(text).isEmpty())
                    .ifPresent(text -> values.put(field, field.parse(text)));
        }
        String[] place = values.getOrDefault(REGION, "").split("/", -1);
        if (place.length == 2) {
            values.put(PROVIDER, place[0]);
            values.put(REGION, place[1]);
        }
        return values;
    }

    /** Returns this field's label for the successor of a datacenter, as it was written. */
    public Optional<String> findText(Map<String, String> labels, Datacenter source) {
        return Optional.ofNullable(labels.getOrDefault(
                labelFor(source.name()), labels.getOrDefault(labelFor(source.region()), labels.get(label()))));
    }

    /** Returns this field's value in a cluster's target, or an empty string if it has none. */
    public String describe(Cluster cluster, Datacenter planned) {
        return switch (this) {
            case STRATEGY -> cluster.target().map(MigrationTarget::strategy).orElse("");
            case PROVISIONER -> Provisioning.of(cluster).provisioner().orElse("");
            case VERSION -> Provisioning.of(cluster).version().orElse("");
            case DATACENTER -> planned.name();
            case PROVIDER -> planned.provider();
            case REGION -> planned.region();
            case ZONES -> String.join(", ", planned.racks());
            case NODES -> String.valueOf(planned.nodeCount());
            case NODE_SIZE -> planned.nodeSizes().distinct().collect(Collectors.joining(", "));
            case ADDRESSES ->
                Stream.concat(planned.nodes(cluster.name()).stream(), planned.controllerNodes(cluster.name()).stream())
                        .flatMap(node -> node.address().stream())
                        .collect(Collectors.joining(", "));
        };
    }

    /** Returns the values that the labels state for the whole target, by their keys in the inventory. */
    public static Map<String, String> readClusterValues(Map<String, String> labels) {
        Map<String, String> values = new TreeMap<>();
        for (TargetField field : values()) {
            String text = labels.get(field.label());
            if (!field.isPerDatacenter()
                    && text != null
                    && field.findProblem(text).isEmpty()) {
                values.put(field.word(), field.parse(text));
            }
        }
        return values;
    }

    /** Says why a text is no value of this field. The label is stored all the same, because any label is valid. */
    public Optional<String> findProblem(String text) {
        if (Remarks.isRemark(text)) {
            return Optional.of(title() + ": " + Quoted.of(text) + " is a remark: "
                    + (this == REGION ? "write a region or 'stay'" : "write a value or nothing"));
        }
        try {
            parse(text);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(
                    this == REGION
                            ? title() + ": " + Quoted.of(text)
                                    + " is not a region: write REGION, PROVIDER/REGION or 'stay'"
                            : String.valueOf(e.getMessage()));
        }
    }

    /** Returns the value in its canonical spelling, or throws an {@link IllegalArgumentException} that names this field. */
    public String parse(String text) {
        try {
            return switch (this) {
                case STRATEGY, PROVISIONER, DATACENTER, NODE_SIZE -> ValueSyntax.requireIdentifier(text);
                case VERSION -> ValueSyntax.requireVersion(text);
                case PROVIDER -> ValueSyntax.toLowerCaseIdentifier(text);
                case REGION ->
                    PLACE.matcher(text).matches()
                            ? Stream.of(text.split("/", 2))
                                    .map(part -> ValueSyntax.toLowerCaseIdentifier(part.strip()))
                                    .collect(Collectors.joining("/"))
                            : ValueSyntax.toLowerCaseIdentifier(text);
                case ZONES -> parseList(text, ValueSyntax::requireIdentifier);
                case ADDRESSES -> parseList(text, Endpoint::normalizeHost);
                case NODES -> requireNodeCount(text);
            };
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(title() + ": " + e.getMessage(), e);
        }
    }

    public static List<String> splitList(String text) {
        return Stream.of(text.split("[,;\\s]+")).filter(item -> !item.isEmpty()).toList();
    }

    private static String parseList(String text, UnaryOperator<String> parser) {
        List<String> items = splitList(text);
        if (items.isEmpty()) {
            throw new IllegalArgumentException("the list is empty");
        }
        return items.stream().map(parser).collect(Collectors.joining(", "));
    }

    private static String requireNodeCount(String text) {
        if (!text.matches("[1-9]\\d{0,3}")) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not a number from 1 to 9999");
        }
        return text;
    }
}

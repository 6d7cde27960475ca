package io.convoy.inventory.importer.merge;

import io.convoy.common.base.NearestWord;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the product that a table names in its {@code kind} column. */
public final class ClusterKindDetector {

    private static final String NEITHER = "is neither Cassandra nor Kafka";
    private static final Pattern KIND_WORD = Pattern.compile("(?i)(?<![a-z])(cassandra|kafka)(?![a-z])");

    /** Words that may stand for Cassandra or Kafka. A row with such a kind is refused, because skipping it would lose nodes. */
    private static final Pattern RELATED_WORD =
            Pattern.compile("(?i)cas|kaf|ssandra|confluent|strimzi|msk|kraft|broker|controller|seed|node");

    private static final Pattern PRODUCT_NAME = Pattern.compile("[A-Za-z][A-Za-z\\d ._-]{1,63}");

    private ClusterKindDetector() {}

    /** Returns the kind of cluster that a product name such as {@code Apache Cassandra} or {@code MSK} denotes. */
    static Optional<String> parseKindName(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT).strip();
        if (lowerCase.equals("c*")) {
            return Optional.of("cassandra");
        }
        if (lowerCase.equals("msk") || lowerCase.equals("amazon msk")) {
            return Optional.of("kafka");
        }
        return KIND_WORD.matcher(text).find() ? NameMeaning.of(text).findNodeKind() : Optional.empty();
    }

    /** Returns whether the text denotes a dedicated Kafka controller. */
    public static boolean isController(String text) {
        NameMeaning meaning = NameMeaning.of(text);
        return meaning.isController()
                && meaning.exclusion().isEmpty()
                && meaning.kinds().equals(List.of("kafka"));
    }

    /**
     * Returns why the text names software other than Cassandra and Kafka themselves, as a phrase that follows the text.
     * Their auxiliary services, such as Kafka Connect, count as other software.
     */
    public static Optional<String> describeOtherSoftware(String text) {
        return OtherProduct.findIn(text)
                .map(OtherProduct::describe)
                .or(() -> NameMeaning.of(text).exclusion().map(reason -> NEITHER))
                .or(() -> isUnrelatedProduct(text) ? Optional.of(NEITHER) : Optional.empty());
    }

    private static boolean isUnrelatedProduct(String text) {
        return PRODUCT_NAME.matcher(text).matches()
                && !RELATED_WORD.matcher(text).find()
                && Stream.of("cassandra", "kafka").allMatch(kind -> NearestWord.editDistance(text, kind) > 2);
    }

    /** Returns whether the cell, or the mapping's default for an empty one, names Kafka. */
    public static boolean isKafka(String cell, SourceMapping mapping) {
        return parseKindName(
                        cell.isEmpty()
                                ? mapping.findDefault(Column.KIND)
                                        .map(kind -> kind.text())
                                        .orElse("")
                                : cell)
                .equals(Optional.of("kafka"));
    }
}

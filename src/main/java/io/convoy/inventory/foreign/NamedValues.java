package io.convoy.inventory.foreign;

import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.gathering.ClusterIdentity;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.NameMeaning;
import io.convoy.inventory.gathering.OtherProduct;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The variables of an Ansible host or the tags of a cloud resource, in order of precedence. They are read for either
 * Cassandra or Kafka, and names that belong to the other product are ignored, such as {@code cassandra_version} on a
 * Kafka broker.
 */
public record NamedValues(Map<String, Scalar> values) {

    private static final Pattern KAFKA_NAME =
            Pattern.compile("(?i)kafka|broker|confluent|zookeeper|chroot|bootstrap|metadata");
    private static final Pattern CASSANDRA_NAME = Pattern.compile("(?i)cassandra");
    private static final Pattern CONFLUENT_VERSION =
            Pattern.compile("(?i)confluent[_-]?((package|platform|repo)[_-]?)?version");
    private static final Pattern PLAIN_VERSION = Pattern.compile("(?i)((ec2[_.-]?)?tags?[_.-]?)?version");
    private static final Pattern ROLE =
            Pattern.compile("(?i)((ec2|tags?|kafka|cassandra|node|server|process)[ _.-]*)*(roles?|component)");
    private static final Pattern CLUSTER_ID = Pattern.compile("(?i)kafka[_-]?(kraft[_-]?)?cluster[_-]?id");
    private static final Pattern OTHER_PRODUCT_VERSION = Pattern.compile("(?i)(dse|hcd|scylla(db)?)[_-]?version");

    /** Returns whether any method of this class can make use of a value with this name. */
    public static boolean isRecognised(String name) {
        return Column.findByVariableName(name).isPresent()
                || Stream.of(CONFLUENT_VERSION, ROLE, CLUSTER_ID, OTHER_PRODUCT_VERSION)
                        .anyMatch(pattern -> pattern.matcher(name).matches());
    }

    /** Returns the stated role, as in {@code kafka_process_roles=controller} or the tag {@code Role: zookeeper}. */
    public Optional<String> findRole() {
        return findValue(ROLE).map(Scalar::text);
    }

    /**
     * Returns the kind of cluster, {@code cassandra} or {@code kafka}, that a variable such as {@code type=kafka}
     * states.
     */
    public Optional<String> findKind() {
        return values.entrySet().stream()
                .filter(entry -> Column.findByVariableName(entry.getKey()).equals(Optional.of(Column.KIND)))
                .flatMap(entry -> NameMeaning.of(entry.getValue().text()).findNodeKind().stream())
                .findFirst();
    }

    /**
     * Returns the Cassandra-compatible product that a variable such as {@code dse_version} indicates; empty if
     * {@code cassandra_version} is set too.
     */
    public Optional<OtherProduct> findOtherProduct() {
        return values.keySet().stream().anyMatch("cassandra_version"::equalsIgnoreCase)
                ? Optional.empty()
                : values.keySet().stream()
                        .filter(OTHER_PRODUCT_VERSION.asMatchPredicate())
                        .flatMap(name -> OtherProduct.findIn(name).stream())
                        .findFirst();
    }

    /**
     * Copies the values that apply to the row's product (Cassandra or Kafka) to its columns, except the excluded ones.
     */
    public void copyTo(FactRow row, Set<Column> excludedColumns) {
        boolean isKafka = row.getText(Column.KIND).equals("kafka");
        Pattern own = isKafka ? KAFKA_NAME : CASSANDRA_NAME;
        Pattern foreign = isKafka ? CASSANDRA_NAME : KAFKA_NAME;
        values.forEach((name, value) -> Column.findByVariableName(name)
                .filter(column -> !excludedColumns.contains(column)
                        && column != Column.KIND
                        && !foreign.matcher(name).find())
                .filter(column -> column != Column.VERSION || own.matcher(name).find())
                .ifPresent(column -> row.with(column, value.place(), value.text())));
        if (isKafka) {
            findValue(CONFLUENT_VERSION)
                    .ifPresent(version -> row.with(
                            Column.VERSION, version.place(), ConfluentVersions.toKafkaVersion(version.text())));
            findValue(CLUSTER_ID).ifPresent(id -> row.withIdentity(ClusterIdentity.of("cluster id", id.text())));
        }
        findValue(PLAIN_VERSION).ifPresent(version -> row.with(Column.VERSION, version.place(), version.text()));
    }

    private Optional<Scalar> findValue(Pattern name) {
        return values.entrySet().stream()
                .filter(entry -> name.matcher(entry.getKey()).matches())
                .map(Map.Entry::getValue)
                .findFirst();
    }
}

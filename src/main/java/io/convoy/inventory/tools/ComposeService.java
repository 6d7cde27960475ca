package io.convoy.inventory.tools;

import io.convoy.inventory.foreign.ConfluentVersions;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.NameMeaning;
import io.convoy.inventory.gathering.OtherProduct;
import io.convoy.inventory.gathering.SourceMapping;
import io.convoy.inventory.gathering.VersionExtractor;
import io.convoy.inventory.model.Quoted;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One service of a Docker Compose file, and whether it is a node of Cassandra or Kafka. */
record ComposeService(String name, DocumentNode definition, Map<String, String> environment) {

    /** Matches an image reference. Group 1 is the name without its registry and path, and group 2 is the tag. */
    private static final Pattern IMAGE = Pattern.compile("(?:.*/)?([^/:@]+)(?::([^@]+))?(?:@.*)?");

    private static final Pattern VARIABLE_WITH_DEFAULT = Pattern.compile("\\$\\{[^}:-]*:?-?([^}]*)}");

    /** Confluent's broker images, whose names do not mention Kafka. */
    private static final Set<String> CONFLUENT_BROKER_IMAGES = Set.of("cp-server", "confluent-local");

    private static final Pattern SERVER_COMMAND = Pattern.compile(
            "kafka-server-start|/etc/(confluent|kafka)/docker/run|start-kafka\\.sh|/run\\.sh|cassandra +-[fR]|entrypoint\\.sh( +cassandra|['\" ]*$)|^(cassandra|kafka)$|^-[A-Za-z]\\S*+(?: -\\S++)*+$");

    private static final Pattern CLIENT_COMMAND = Pattern.compile(
            "kafka-(topics|console|configs|acls|mirror|producer|consumer|verifiable)[\\w-]*|cqlsh|nodetool|cassandra-stress|connect-(distributed|standalone|mirror)|zookeeper-server-start|sleep infinity|tail -f");

    static ComposeService of(String name, DocumentNode definition) {
        Map<String, String> environment = new LinkedHashMap<>();
        DocumentNode variables = definition.get("environment");
        variables.entries().forEach((key, value) -> environment.put(key, value.text()));
        variables.texts().stream()
                .map(pair -> pair.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> environment.put(pair[0], pair[1]));
        return new ComposeService(name, definition, environment);
    }

    /** Returns the value of the first of the variables that is set, or an empty string. */
    String getVariable(String... names) {
        return Stream.of(names)
                .map(variable -> environment.getOrDefault(variable, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** Returns a broker setting, which Bitnami's images take with the prefix {@code KAFKA_CFG_}. */
    String getKafkaSetting(String setting) {
        return getVariable("KAFKA_" + setting, "KAFKA_CFG_" + setting);
    }

    String clusterId() {
        return getVariable("CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID");
    }

    boolean isController() {
        String roles = getKafkaSetting("PROCESS_ROLES");
        return NameMeaning.of(roles.isEmpty() ? name : roles).isController();
    }

    Optional<String> findKind() {
        return CONFLUENT_BROKER_IMAGES.contains(imagePart(1))
                ? Optional.of("kafka")
                : NameMeaning.of(imagePart(1)).findNodeKind();
    }

    /** Returns the product's version, or an empty string if the image's tag does not give it. */
    String readVersion() {
        String tag = VersionExtractor.extractNumber(imagePart(2)).replaceFirst("-.*", "");
        boolean isConfluent = imagePart(1).startsWith("cp-") || CONFLUENT_BROKER_IMAGES.contains(imagePart(1));
        String version = isConfluent ? ConfluentVersions.toKafkaVersion(tag) : tag;
        // Debezium tags its Kafka image with its own version.
        return version.matches("\\d+(\\.\\d+){1,3}") && !image().contains("debezium/") ? version : "";
    }

    /**
     * Returns why the service is not a Cassandra or Kafka node; empty if it is one. If the operator's mapping file
     * lists the service as a cluster, only its image is checked.
     */
    Optional<String> findReasonToLeaveOut(SourceMapping mapping) {
        Optional<OtherProduct> product = OtherProduct.findIn(image());
        if (product.isPresent() || findKind().isEmpty()) {
            return Optional.of(
                    image().isEmpty()
                            ? "it names no image"
                            : "its image " + Quoted.of(image()) + " "
                                    + product.map(OtherProduct::describe)
                                            .orElse("is not one of a Cassandra node or a Kafka broker"));
        }
        if (mapping.clusters().containsKey(name)) {
            return Optional.empty();
        }
        String command = Stream.of("entrypoint", "command")
                .flatMap(key -> definition.get(key).texts().stream())
                .collect(Collectors.joining(" "))
                .strip();
        if (!command.isEmpty() && SERVER_COMMAND.matcher(command).find()) {
            return Optional.empty();
        }
        Matcher client = CLIENT_COMMAND.matcher(command);
        if (client.find()) {
            return Optional.of("it runs " + Quoted.of(client.group()) + " instead of a node");
        }
        String remedy = "; if it is a node, list it under 'clusters' in a mapping";
        return hasServerSettings()
                ? Optional.empty()
                : NameMeaning.of(name)
                        .exclusion()
                        .map(reason -> "it " + reason + remedy)
                        .or(() -> command.isEmpty()
                                ? Optional.empty()
                                : Optional.of("its command replaces the image's" + remedy));
    }

    private boolean hasServerSettings() {
        return !getVariable("CASSANDRA_SEEDS", "CASSANDRA_CLUSTER_NAME").isEmpty()
                || Stream.of("PROCESS_ROLES", "ADVERTISED_LISTENERS", "LISTENERS")
                        .anyMatch(setting -> !getKafkaSetting(setting).isEmpty());
    }

    private String image() {
        return VARIABLE_WITH_DEFAULT.matcher(definition.get("image").text()).replaceAll("$1");
    }

    private String imagePart(int group) {
        Matcher image = IMAGE.matcher(image());
        return image.matches() && image.group(group) != null ? image.group(group) : "";
    }
}

package io.convoy.web.console.targeting;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.Json;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.inventory.model.Quoted;
import io.convoy.program.targeting.RuleDocument;
import io.convoy.program.targeting.TargetValues;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One change of the rules in the console. Its {@code action} edits or adds a rule ({@code form}), removes one ({@code remove}),
 * moves one up ({@code raise}), or replaces the whole document ({@code text}). Keys for which the form has no input are kept.
 *
 * @param sent the submitted inputs; those that are missing show the stored values
 * @param regions the fleet's current regions, as {@code provider/region}
 */
record RuleForm(RuleDocument document, Map<String, String> sent, List<String> regions) {

    /** The server limits the number of a form's fields. Further regions appear when these have been mapped. */
    private static final int MAX_UNMAPPED_REGIONS = 50;

    /** The values of a new rule before its first submission. A preview must show only what was submitted. */
    private static final JsonNode NEW_RULE = Json.MAPPER.valueToTree(Map.of("target", Map.of("keepOldData", "7d")));

    private static final String DESTINATION = "to:";
    private static final String ZONES = "zones:";
    private static final Set<String> LISTS = Set.of("access.contactPoints", "target.zookeeperServers");

    /** Each line has an input's heading, its path in a rule, its label and its hint. */
    private static final List<List<String>> INPUTS =
            """
            Rule|name|Name|
            Rule|select|Selector|Such as kind=kafka; tier=gold. Empty selects all clusters.
            New nodes|nodeSize|Machine type|A type, or auto for the proposal of the sizing.
            New nodes|headroom|Headroom|The growth in percent that auto allows for; 20 by default.
            New nodes|nodes|Nodes per datacenter|As today by default.
            New nodes|datacenter|Datacenter name|PROVIDER-REGION by default.
            New nodes|target.provisioner|Provisioner|A program in the server's configuration.
            New nodes|address|Address|Such as ${cluster.name}-${node.number}.example.com.
            Move|target.strategy|Strategy|Such as kafka-shared-cluster. Convoy chooses by default.
            Move|target.throttle|Throttle|Per second and node, such as 50MiB.
            Move|target.keepOldData|Keep the old data|Such as 7d. If empty, the run deletes it.
            Move|target.zookeeperServers|New ZooKeeper servers|host:port, separated by commas.
            Access|access.contactPoints|Contact points|Such as ${cluster.name}.example.com:9042. The nodes' addresses by default.
            Access|access.port|Client port|For the nodes' addresses; 9042 or 9092 by default.
            Access|access.credentials|Credentials|A reference, such as vault:db/${cluster.name}#login.
            Access|access.securityProtocol|Security protocol|PLAINTEXT or SSL; for Kafka also SASL_PLAINTEXT or SASL_SSL.
            Access|access.saslMechanism|SASL mechanism|Such as SCRAM-SHA-512.
            Access|access.trustStore|Trust store|Such as file:/etc/convoy/ca.pem.
            Access|access.jmx.port|JMX port|Such as 7199.
            Access|access.jmx.credentials|JMX credentials|Such as env:${cluster.NAME}_JMX.
            """.lines().map(line -> List.of(line.split("\\|", -1))).toList();

    public String action() {
        return sent.getOrDefault("action", "form");
    }

    /** Returns the stored name of the rule; empty for a new one. */
    public String rule() {
        return sent.getOrDefault("rule", "");
    }

    public String text() {
        return sent.getOrDefault("text", document.text());
    }

    /** Returns the version that the user has seen. */
    public long version() {
        String version = sent.getOrDefault("version", "");
        return version.matches("\\d{1,18}") ? Long.parseLong(version) : document.version();
    }

    public String title() {
        return switch (action()) {
            case "text" -> "All rules as text";
            case "remove" -> "Remove rule " + rule();
            case "raise" -> "Move rule " + rule() + " up";
            default -> rule().isEmpty() ? "New rule" : "Rule " + rule();
        };
    }

    List<FormField.Group> listGroups() {
        if (!action().equals("form")) {
            return List.of();
        }
        JsonNode rules = document.toTree().path("rules");
        JsonNode stored = rule().isEmpty() && !sent.containsKey("name")
                ? NEW_RULE
                : rules.path(rule().isEmpty() ? -1 : requireIndex(rules));
        List<FormField.Group> groups = new ArrayList<>();
        INPUTS.stream()
                .collect(Collectors.groupingBy(
                        input -> input.get(0),
                        LinkedHashMap::new,
                        Collectors.mapping(
                                input -> createField(
                                        input.get(1),
                                        input.get(2),
                                        TargetValues.format(stored.at(toPointer(input.get(1)))),
                                        input.get(3)),
                                Collectors.toList())))
                .forEach((title, fields) -> groups.add(new FormField.Group(title, "", fields)));
        groups.add(
                1,
                new FormField.Group(
                        "Regions",
                        "Write a target such as gcp/us-east1, or stay. Separate zones by commas; to map each rack, write old=new.",
                        listRegions(stored)
                                .flatMap(region -> Stream.of(
                                        createField(
                                                DESTINATION + region,
                                                "Target for " + region,
                                                formatDestination(
                                                        stored.path("regions").path(region)),
                                                ""),
                                        createField(
                                                ZONES + region,
                                                "Zones for " + region,
                                                formatZones(
                                                        stored.path("regions").path(region)),
                                                "")))
                                .toList()));
        return groups;
    }

    private FormField createField(String name, String label, String stored, String hint) {
        return new FormField(name, label, sent.getOrDefault(name, stored), hint);
    }

    /** Returns the document with this change. */
    String apply() {
        return switch (action()) {
            case "text" -> text().replace("\r\n", "\n") + "\n";
            case "remove" -> document.edit(rules -> rules.remove(requireIndex(rules)));
            case "raise" ->
                document.edit(rules -> {
                    int index = requireIndex(rules);
                    rules.insert(Math.max(0, index - 1), rules.remove(index));
                });
            default ->
                document.edit(rules -> writeInputs(
                        rule().isEmpty() ? rules.addObject() : (ObjectNode) rules.get(requireIndex(rules))));
        };
    }

    private void writeInputs(ObjectNode rule) {
        for (List<String> input : INPUTS) {
            String path = input.get(1);
            String text = sent.getOrDefault(path, "");
            if (!text.equals(TargetValues.format(rule.at(toPointer(path))))) {
                write(
                        rule,
                        List.of(path.split("\\.")),
                        Texts.findNonBlank(text)
                                .map(value -> LISTS.contains(path) ? Texts.splitAtCommas(value) : value));
            }
        }
        for (String region : listRegions(rule).toList()) {
            JsonNode stored = rule.path("regions").path(region);
            String destination = sent.getOrDefault(DESTINATION + region, "");
            String zones = sent.getOrDefault(ZONES + region, "");
            if (!destination.equals(formatDestination(stored)) || !zones.equals(formatZones(stored))) {
                write(
                        rule,
                        List.of("regions", region),
                        zones.isEmpty()
                                ? Texts.findNonBlank(destination)
                                : Optional.of(parseDestination(destination, zones)));
            }
        }
    }

    /** Sets or removes a value. A section that becomes empty is removed too. */
    private static void write(ObjectNode parent, List<String> path, Optional<?> value) {
        String key = path.get(0);
        if (path.size() > 1) {
            write(parent.withObjectProperty(key), path.subList(1, path.size()), value);
        } else {
            value.ifPresent(present -> parent.set(key, Json.MAPPER.valueToTree(present)));
        }
        if (path.size() > 1 ? parent.path(key).isEmpty() : value.isEmpty()) {
            parent.remove(key);
        }
    }

    private static JsonNode parseDestination(String place, String zones) {
        ObjectNode destination = Json.MAPPER.createObjectNode();
        int slash = place.indexOf('/');
        if (slash >= 0) {
            destination.put("provider", place.substring(0, slash));
        }
        if (!place.isEmpty()) {
            destination.put("region", place.substring(slash + 1));
        }
        List<String> items = Texts.splitAtCommas(zones);
        if (items.stream().allMatch(item -> item.contains("="))) {
            items.stream()
                    .map(item -> item.split("\\s*=\\s*", 2))
                    .forEach(pair -> destination.withObjectProperty("zones").put(pair[0], pair[1]));
        } else {
            items.forEach(destination.putArray("zones")::add);
        }
        return destination;
    }

    private static String formatDestination(JsonNode destination) {
        return destination.isObject()
                ? Stream.of("provider", "region")
                        .filter(destination::hasNonNull)
                        .map(key -> destination.path(key).asText())
                        .collect(Collectors.joining("/"))
                : destination.asText();
    }

    private static String formatZones(JsonNode destination) {
        JsonNode zones = destination.path("zones");
        return zones.isObject()
                ? zones.properties().stream()
                        .map(zone -> zone.getKey() + "=" + zone.getValue().asText())
                        .collect(Collectors.joining(", "))
                : TargetValues.format(zones);
    }

    /** Returns one line for each value of a stored rule, except its name and selector. */
    static List<String> describe(JsonNode rule) {
        return Stream.concat(
                        rule.path("regions").properties().stream()
                                .map(region -> region.getKey() + " → "
                                        + Texts.findNonBlank(formatDestination(region.getValue()))
                                                .orElse("the same region")
                                        + " " + formatZones(region.getValue())),
                        rule.properties().stream()
                                .filter(entry ->
                                        !Set.of("name", "select", "regions").contains(entry.getKey()))
                                .flatMap(entry -> describe(entry.getKey(), entry.getValue())))
                .toList();
    }

    /** Names the input that has the problem, because the form's user does not see the document's lines. */
    static String describe(Problem problem) {
        return INPUTS.stream()
                        .filter(input -> problem.pointer().matches("/rules/\\d+" + toPointer(input.get(1)) + "(/.*)?"))
                        .map(input -> input.get(2) + ": ")
                        .findFirst()
                        .orElse("")
                + problem.message();
    }

    private static Stream<String> describe(String path, JsonNode value) {
        return value.isObject()
                ? value.properties().stream().flatMap(entry -> describe(path + "." + entry.getKey(), entry.getValue()))
                : Stream.of(path + ": " + TargetValues.format(value));
    }

    private Stream<String> listRegions(JsonNode rule) {
        JsonNode mapped = rule.path("regions");
        return Stream.concat(
                        mapped.properties().stream().map(Map.Entry::getKey),
                        regions.stream()
                                .filter(region -> !mapped.has(region.substring(region.indexOf('/') + 1)))
                                .limit(MAX_UNMAPPED_REGIONS))
                .distinct();
    }

    private int requireIndex(JsonNode rules) {
        return IntStream.range(0, rules.size())
                .filter(index -> rules.get(index).path("name").asText().strip().equals(rule()))
                .findFirst()
                .orElseThrow(() -> Refusal.notFound("There is no rule " + Quoted.of(rule())));
    }

    private static String toPointer(String path) {
        return "/" + path.replace('.', '/');
    }
}

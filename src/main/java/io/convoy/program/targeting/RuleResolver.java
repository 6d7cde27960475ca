package io.convoy.program.targeting;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Json;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.SecretReference;
import io.convoy.inventory.document.ClusterTrees;
import io.convoy.inventory.importer.syntax.NumberParser;
import io.convoy.inventory.importer.syntax.SourceItem.Mapping;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaMetadata;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import io.convoy.inventory.model.SimulatedClusters;
import io.convoy.inventory.store.ClusterResolver;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.store.RuleSource;
import io.convoy.inventory.targets.NewDatacenters;
import io.convoy.inventory.targets.TargetField;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.targeting.MatchedRules.RuleValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Fills the gaps in a cluster's entry. Each value comes from the first of: the cluster's sections, its target labels, the
 * matching rules in their order, and the defaults.
 *
 * @param approved the stored entries of the clusters that have an approved plan
 */
record RuleResolver(List<Rule> rules, List<RuleSource> sources, PriceList prices, Map<ClusterName, Cluster> approved)
        implements ClusterResolver {

    private static final int MAX_CONTACT_POINTS = 3;

    @Override
    public ResolvedCluster resolve(Cluster own, boolean hasMoved) {
        MatchedRules matched = MatchedRules.of(rules, own);
        if ((matched.rules().isEmpty() && !hasTargetLabels(own)) || SimulatedClusters.isSimulated(own)) {
            return ResolvedCluster.withoutRules(own);
        }

        try {
            Cluster effective = complete(own, hasMoved, matched);
            matched.notes().addAll(NewDatacenters.listWarnings(effective));
            return new ResolvedCluster(own, effective, matched.origins(), List.copyOf(matched.notes()));
        } catch (IllegalArgumentException e) {
            throw refuse(own, List.of(Problem.at("", String.valueOf(e.getMessage()))));
        } catch (Refusal refusal) {
            throw refuse(own, refusal.problems());
        }
    }

    static boolean hasTargetLabels(Cluster cluster) {
        return cluster.labels().keySet().stream()
                .anyMatch(label -> TargetField.findByLabel(label).isPresent());
    }

    private Cluster complete(Cluster own, boolean hasMoved, MatchedRules matched) {
        ObjectNode stated = addDatacenters(own, hasMoved, matched);
        ObjectNode defaults = Json.MAPPER.createObjectNode();
        Set<String> sections = new TreeSet<>();
        if (stated.path("target") instanceof ObjectNode target) {
            sections.add("target");
            if (!hasMoved) {
                TargetField.readClusterValues(own.labels())
                        .forEach((key, value) -> target.putIfAbsent(key, target.textNode(value)));
            }
            defaults.putObject("target").put("strategy", own.kind().defaultStrategy());
        }
        if (ensureContactPoints(own, stated, matched)) {
            sections.add("access");
        }
        if (own.kind() == ClusterKind.KAFKA
                && own.findMetadata()
                        .map(metadata -> metadata.mode() == KafkaMetadata.Mode.ZOOKEEPER)
                        .orElseGet(() -> isStated(matched, "metadata", "mode"))) {
            sections.add("metadata");
        }
        Mapping tree = (Mapping) SectionTrees.fromJson(stated);
        for (Rule rule : matched.rules()) {
            for (Map.Entry<String, Mapping> section : rule.sections().entrySet()) {
                if (sections.contains(section.getKey())) {
                    tree = fillGaps(
                            tree, SectionTrees.wrap(section.getKey(), section.getValue()), rule.origin(), own, matched);
                }
            }
        }
        tree = fillGaps(tree, (Mapping) SectionTrees.fromJson(defaults), MatchedRules.DEFAULT, own, matched);
        matched.problems().throwIfAny();
        return SectionTrees.bind(tree, matched.problems()).orElseThrow(matched.problems()::toRefusal);
    }

    private ObjectNode addDatacenters(Cluster own, boolean hasMoved, MatchedRules matched) {
        ObjectNode tree = ClusterTrees.toStatedTree(own);
        DatacenterRules datacenterRules =
                new DatacenterRules(own, matched, prices, Optional.ofNullable(approved.get(own.name())));
        List<TargetDatacenter> datacenters = own.newDatacenters().isEmpty()
                ? hasMoved ? List.of() : datacenterRules.createSuccessors()
                : datacenterRules.completeOwn();
        if (!datacenters.isEmpty()) {
            Cluster placed = own.withSections(
                    own.profile(),
                    own.datacenters(),
                    Optional.of(new MigrationTarget(own.kind().defaultStrategy(), datacenters, Optional.empty())));
            tree.withObjectProperty("target")
                    .set("datacenters", ClusterTrees.toStatedTree(placed).at("/target/datacenters"));
        }
        return tree;
    }

    /** Uses the nodes' addresses if nothing else says where the cluster is. Returns whether the rules' access can be applied. */
    private static boolean ensureContactPoints(Cluster own, ObjectNode tree, MatchedRules matched) {
        Optional<Rule> first = matched.rules().stream()
                .filter(rule -> rule.sections().containsKey("access"))
                .findFirst();
        if (first.isEmpty()
                || Stream.of("contactPoints", "kubernetes")
                        .anyMatch(key -> tree.path("access").has(key) || isStated(matched, "access", key))) {
            return true;
        }
        List<String> addresses = own.datacenters().stream()
                .flatMap(datacenter -> datacenter.nodes(own.name()).stream()
                        .flatMap(node -> node.address().stream())
                        .limit(MAX_CONTACT_POINTS))
                .toList();
        if (addresses.isEmpty()) {
            matched.notes()
                    .add(
                            "No access, because no address is known. Add a column of contact points, or a pattern for them to a rule.");
            return false;
        }
        RuleValue port = matched.findValue(
                        Rule.PORT, Patterns.forCluster(own), text -> String.valueOf(NumberParser.parsePort(text)))
                .orElse(new RuleValue(
                        String.valueOf(own.kind().defaultPort()), first.get().origin()));
        ArrayNode contactPoints = tree.withObjectProperty("access").putArray("contactPoints");
        addresses.forEach(
                address -> contactPoints.add(new Endpoint(address, Integer.parseInt(port.text())).toString()));
        matched.origins().put("access.contactPoints", port.origin());
        return true;
    }

    private static boolean isStated(MatchedRules matched, String section, String key) {
        return matched.rules().stream()
                .flatMap(rule -> Stream.ofNullable(rule.sections().get(section)))
                .anyMatch(mapping -> mapping.findValue(key).isPresent());
    }

    private static Mapping fillGaps(Mapping tree, Mapping addition, String origin, Cluster own, MatchedRules matched) {
        Patterns patterns = Patterns.forCluster(own);
        return SectionTrees.fillGaps(tree, addition, (path, item) -> {
            matched.origins().put(path, origin);
            return SectionTrees.mapScalars(
                    item,
                    scalar -> new Scalar(
                            scalar.place(),
                            matched.problems()
                                    .tryParse(
                                            scalar.place(), () -> requireAllowed(path, patterns.expand(scalar.text())))
                                    .orElse("")));
        });
    }

    /** Applies the allow-lists of secrets. Settings are exempt, because the server never resolves them. */
    private static String requireAllowed(String path, String text) {
        if (!path.startsWith(SectionTrees.SETTINGS) && SecretReference.isValid(text.strip())) {
            SecretReference reference = new SecretReference(text.strip());
            if (!reference.isInAllowList()) {
                throw new IllegalArgumentException(
                        "This server may not read " + reference + ": " + reference.describeHowToAllow());
            }
        }
        return text;
    }

    /** The line goes into the message, because the request may be the import of another file. */
    private static Refusal refuse(Cluster cluster, List<Problem> problems) {
        return Refusal.invalid(
                "The access or target of cluster '" + cluster.name() + "' would be invalid; nothing was stored",
                problems.stream()
                        .map(problem -> Problem.at(
                                problem.pointer(),
                                "Cluster '" + cluster.name() + "'"
                                        + (problem.line() > 0 ? ", line " + problem.line() + " of the rules" : "")
                                        + ": " + problem.message()))
                        .toList());
    }
}

package io.convoy.migration.execution.replan;

import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.inventory.model.Node;
import io.convoy.migration.plan.model.CassandraStep.VerifySettings;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.GeneralStep.JoinNetworks;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep.JoinBrokers;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.TwoClusterStep.FoundCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decides which parts of an inventory entry may change during a run, and amends those that need no engine. */
public final class EntryChanges {

    private static final Pattern AMENDABLE_TARGET = Pattern.compile(
            "target\\.(waivers.*|provisioner|principals.*|topicSettings.*|replicationFactor|mirrorWorkers|workers.*|cutover\\.(webhook|secret)|access(?!\\.kubernetes).*|services\\..+\\.(url|newUrl|credentials))",
            Pattern.DOTALL);

    private EntryChanges() {}

    /** Returns why no amendment can give the run the requested entry, without reading the cluster. */
    public static Optional<String> findRefusal(Cluster stored, Cluster requested) {
        if (stored.kind() != requested.kind()
                || stored.movesToKubernetes() != requested.movesToKubernetes()
                || stored.movesWithinKubernetes() != requested.movesWithinKubernetes()) {
            return Optional.of("an amendment cannot change the kind of cluster or platform");
        }
        List<String> fields = FieldChange.between(ClusterDocument.of(stored), ClusterDocument.of(requested)).stream()
                .map(FieldChange::fact)
                .filter(field -> field.startsWith("datacenters") || field.startsWith("target"))
                .filter(field -> !AMENDABLE_TARGET.matcher(field).matches() && !isNodeField(field, stored))
                .toList();
        return fields.isEmpty()
                ? Optional.empty()
                : Optional.of("an amendment cannot change " + Texts.abbreviateList(fields, 5)
                        + ((fields.contains("target.throttle") || fields.contains("target.longestFreeze"))
                                ? " (convoy tune changes the rate and the longest freeze of a running move)"
                                : ""));
    }

    private static boolean isNodeField(String field, Cluster cluster) {
        return EntryEditor.streamDatacenters(cluster)
                .anyMatch(datacenter -> field.matches(
                        "(target\\.)?datacenters\\." + Pattern.quote(datacenter.name()) + "\\.(nodes|racks)(\\..*)?"));
    }

    static void replan(PlanEditor plan, EntryEditor entry) {
        findWebhook(entry.amended())
                .filter(hook -> !findWebhook(entry.stored()).equals(Optional.of(hook)))
                .ifPresent(hook -> plan.edit(
                        GeneralStep.Webhook.class,
                        step -> new GeneralStep.Webhook(hook.url(), hook.secret(), step.purpose())));
        for (Datacenter datacenter : entry.stored().newDatacenters()) {
            boolean isUnprovisioned = plan.findIndexes(step -> step instanceof ProvisionNodes order
                            && order.datacenter().equals(datacenter.name())
                            && order.software().equals(entry.stored().kind().word()))
                    .anyMatch(index -> index >= plan.current());
            if (isUnprovisioned && !plan.isRollback() && entry.hasOtherNodes(datacenter.name())) {
                correctAddresses(datacenter.name(), plan, entry);
            }
        }
    }

    private static Optional<MigrationTarget.Webhook> findWebhook(Cluster cluster) {
        return cluster.target().flatMap(MigrationTarget::cutover).flatMap(MigrationTarget.Cutover::webhook);
    }

    /** Gives nodes that have yet to start other addresses, also in the seeds and listeners of all orders. */
    private static void correctAddresses(String datacenter, PlanEditor plan, EntryEditor entry) {
        List<Node> before = entry.listStoredNodes(datacenter);
        List<Node> after = entry.listNodes(datacenter);
        if (!maskAddresses(before).equals(maskAddresses(after))) {
            throw Refusal.conflict(
                    "Until the nodes of " + datacenter + " have started, only their addresses can be amended,"
                            + " because their tokens or ids are planned together. Add a node after they have joined");
        }
        Map<String, String> addresses = new TreeMap<>();
        for (int index = 0; index < before.size(); index++) {
            if (!before.get(index).equals(after.get(index))) {
                addresses.put(
                        before.get(index).address().orElseThrow(),
                        after.get(index).address().orElseThrow());
            }
        }
        Pattern pattern = Pattern.compile(addresses.keySet().stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w.-])(", ")(?![\\w.-])")));
        UnaryOperator<String> replace = text -> pattern.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(addresses.getOrDefault(match.group(), "")));
        UnaryOperator<List<PlannedNode>> inNodes = nodes -> nodes.stream()
                .map(node -> new PlannedNode(
                        node.name(), node.rack(), node.address().map(replace), node.nodeSize(), node.number()))
                .toList();
        UnaryOperator<Map<String, String>> inSettings = settings -> mapValues(settings, replace);
        plan.edit(
                JoinNetworks.class,
                step -> new JoinNetworks(
                        step.flows().stream()
                                .map(flow -> flow.withHosts(group ->
                                        group.hosts().stream().map(replace).toList()))
                                .toList(),
                        step.copyBytes()));
        plan.edit(
                ProvisionNodes.class,
                step -> new ProvisionNodes(
                        step.datacenter(),
                        step.software(),
                        step.version(),
                        inNodes.apply(step.nodes()),
                        inSettings.apply(step.settings()),
                        step.nodeSettings().map(byNode -> mapValues(byNode, inSettings))));
        plan.edit(
                RetireNodes.class,
                step -> step.datacenter().equals(datacenter) ? step.withNodes(inNodes.apply(step.nodes())) : step);
        plan.edit(
                VerifySettings.class,
                step -> new VerifySettings(
                        step.datacenter(),
                        step.source(),
                        inSettings.apply(step.planned()),
                        step.chosen(),
                        step.beforeRoles()));
        plan.edit(
                JoinBrokers.class,
                step -> new JoinBrokers(
                        step.datacenter(), step.brokers(), step.settings().map(inSettings)));
        plan.edit(
                FoundCluster.class,
                step -> new FoundCluster(
                        step.datacenter(),
                        step.clusterId(),
                        step.brokers(),
                        step.settings().map(inSettings)));
        addresses.forEach((old, address) -> plan.describe("A node of " + datacenter + " is ordered at " + address
                + " instead of " + old + ". Convoy does not delete anything that was already started at " + old + "."));
        entry.acceptNodes(datacenter);
    }

    private static List<List<?>> maskAddresses(List<Node> nodes) {
        return nodes.stream()
                .<List<?>>map(node -> List.of(
                        node.name(),
                        node.rack(),
                        node.nodeSize(),
                        node.address().isPresent()))
                .toList();
    }

    private static <V> Map<String, V> mapValues(Map<String, V> map, UnaryOperator<V> change) {
        Map<String, V> changed = new TreeMap<>(map);
        changed.replaceAll((key, value) -> change.apply(value));
        return changed;
    }
}

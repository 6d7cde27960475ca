package io.convoy.inventory.importer.formats;

import io.convoy.inventory.importer.merge.ClusterIdentity;
import io.convoy.inventory.importer.merge.Column;
import io.convoy.inventory.importer.merge.FactCollector;
import io.convoy.inventory.importer.merge.FactRow;
import io.convoy.inventory.importer.merge.MappingAdvice;
import io.convoy.inventory.importer.merge.NameMeaning;
import io.convoy.inventory.importer.merge.OtherProduct;
import io.convoy.inventory.importer.syntax.SourceItem.Scalar;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.importer.values.MachineStates;
import io.convoy.inventory.importer.values.NamedValues;
import io.convoy.inventory.importer.values.Regions;
import io.convoy.inventory.model.Quoted;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The hosts, groups and variables of an Ansible inventory, independent of its file format. The format readers fill this
 * model, and {@link #addAllRows} converts it for the import.
 */
final class AnsibleHosts {

    /** The inventory properties that are not copied from an Ansible variable, even if its name matches. */
    private static final Set<Column> EXCLUDED_COLUMNS = Set.of(
            Column.NODES,
            Column.HOST,
            Column.LOAD,
            Column.DATA_SIZE,
            Column.CONTACT_POINTS,
            Column.METADATA,
            Column.ZOOKEEPER);

    private static final Pattern SSH_PORT = Pattern.compile("^(?:\\[(.*)]|([^:]*)):\\d+$");
    private static final Pattern HOST_NAME = Pattern.compile("[\\p{L}\\p{M}\\p{N} ._:@/()-]+");
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F]*:[0-9a-fA-F:.]+");

    private final FactCollector collector;
    private final Map<String, AnsibleGroup> groups = new LinkedHashMap<>();
    private final Map<String, AnsibleHost> hosts = new LinkedHashMap<>();
    private final Map<String, List<AnsibleHost>> leftOutByReason = new LinkedHashMap<>();
    private final Map<AnsibleGroup, Boolean> hasBrokerSubset = new HashMap<>();
    private final AnsibleClusterGuesser guesser;

    AnsibleHosts(FactCollector collector) {
        this.collector = collector;
        this.guesser = new AnsibleClusterGuesser(collector, groups);
    }

    AnsibleGroup getOrCreateGroup(String name) {
        return groups.computeIfAbsent(name, key -> new AnsibleGroup(name, collector));
    }

    /** Adds the hosts that a pattern expands to, with their variables, to a group. */
    void addHosts(String pattern, AnsibleGroup group, SourceLocation location, Map<String, Scalar> variables) {
        List<String> names = HostRange.expandPattern(pattern);
        if (names.size() > HostRange.MAX_HOSTS || hosts.size() > 10 * HostRange.MAX_HOSTS) {
            throw collector
                    .problems()
                    .addAndReject(location, "These are more hosts than one inventory has: correct the range");
        }
        if (names.isEmpty()) {
            collector.problems().add(location, "The range " + Quoted.of(pattern) + " ends before it begins");
        }
        for (String name : names) {
            AnsibleHost host = hosts.computeIfAbsent(
                    SSH_PORT.matcher(name).replaceFirst("$1$2"),
                    key -> new AnsibleHost(
                            key, location, new LinkedHashSet<>(), new LinkedHashMap<>(), collector.getVariables(key)));
            host.groups().add(group);
            group.hosts().add(host.name());
            variables.forEach((variable, value) -> AnsibleHost.putIfRecognised(variable, value, host.variables()));
        }
    }

    boolean hasHost(String name) {
        return hosts.containsKey(name);
    }

    /** Reports text that stands in place of a host. The message does not repeat it, because it may be a misplaced password. */
    void reportInvalidHost(SourceLocation location) {
        collector
                .problems()
                .add(
                        location,
                        "This is not a host: write a name, an address or a range such as node[1:3], and put variables after the host or under the group's vars");
    }

    void addAllRows() {
        int rowsBefore = collector.rowCount();
        hosts.values().forEach(this::addRows);
        if (collector.rowCount() == rowsBefore) {
            // Invalid hosts are the cause, rather than an inventory without clusters.
            collector.problems().throwIfAny();
            proposeMapping();
        }
        guesser.reportDividedGroups();
        leftOutByReason.forEach((reason, leftOut) -> collector.leaveOut(
                leftOut.get(0).location(),
                reason + " ("
                        + leftOut.stream()
                                .map(host -> host.name().replaceFirst("=.*", "=…"))
                                .collect(Collectors.joining(", "))
                        + ")"));
    }

    /** Proposes the groups whose hosts are named after a product as clusters, or else all groups that may hold nodes. */
    private void proposeMapping() {
        List<AnsibleGroup> candidates = groups.values().stream()
                .filter(group -> !group.hosts().isEmpty() && group.kinds().isEmpty() && !group.isExcluded())
                .toList();
        Optional<String> kind =
                candidates.stream().flatMap(AnsibleHosts::listKindsOfHostNames).findFirst();
        Map<String, String> clusters = candidates.stream()
                .filter(group -> kind.isEmpty() || listKindsOfHostNames(group).anyMatch(kind.get()::equals))
                .collect(Collectors.toMap(
                        AnsibleGroup::name,
                        group -> group.name().toLowerCase(Locale.ROOT).replace('_', '-')));
        if (!clusters.isEmpty()) {
            collector
                    .problems()
                    .setAdvice(MappingAdvice.format(
                            collector.mapping(),
                            Map.of(),
                            clusters,
                            Map.of(Column.KIND, kind.orElse(MappingAdvice.placeholderFor(Column.KIND)))));
        }
    }

    private static Stream<String> listKindsOfHostNames(AnsibleGroup group) {
        return group.hosts().stream().flatMap(host -> NameMeaning.of(host).findNodeKind().stream());
    }

    /** Adds one row for each product that the host's groups, or else its variables, say that it runs. */
    private void addRows(AnsibleHost host) {
        Set<String> kinds = new TreeSet<>();
        host.groups().forEach(group -> kinds.addAll(group.kinds()));
        if (kinds.isEmpty() && host.groups().stream().noneMatch(AnsibleGroup::isExcluded)) {
            host.resolveVariables("", getOrCreateGroup(AnsibleGroup.ALL))
                    .findKind()
                    .ifPresent(kinds::add);
        }
        if (kinds.isEmpty()) {
            leaveOut(host, explainMissingKind(host));
        } else if (HOST_NAME.matcher(host.name()).matches()) {
            kinds.forEach(kind -> addRow(host, kind));
        } else {
            reportInvalidHost(host.location());
        }
    }

    private static String explainMissingKind(AnsibleHost host) {
        List<AnsibleGroup> hostGroups =
                host.groups().stream().sorted(AnsibleGroup.BY_PRECEDENCE).toList();
        for (AnsibleGroup group : hostGroups) {
            List<AnsibleGroup> lineage = group.listLineage();
            if (lineage.stream()
                    .anyMatch(member -> !member.meaning().kinds().isEmpty()
                            || OtherProduct.findIn(member.name()).isPresent())) {
                AnsibleGroup cause = lineage.stream()
                        .filter(member -> member.meaning().exclusion().isPresent()
                                || member.meaning().isController()
                                || !member.meaning().kinds().isEmpty())
                        .findFirst()
                        .orElse(group);
                return "hosts of " + Quoted.of(group.name()) + ": the group "
                        + (cause.equals(group) ? "" : "has a parent that ") + explainName(cause);
            }
        }
        return "hosts of " + Quoted.of(hostGroups.get(0).name())
                + ": none of their groups is named after cassandra or kafka";
    }

    private static String explainName(AnsibleGroup group) {
        String advice = OtherProduct.findIn(group.name()).isPresent()
                ? ""
                : "; if they are nodes, list the group under 'clusters' in a mapping";
        return group.meaning()
                .exclusion()
                .map(exclusion -> exclusion + advice)
                .orElse(
                        group.meaning().isController()
                                ? "is named like a controller"
                                : "is named after both cassandra and kafka");
    }

    private void leaveOut(AnsibleHost host, String reason) {
        leftOutByReason.computeIfAbsent(reason, key -> new ArrayList<>()).add(host);
    }

    private void addRow(AnsibleHost host, String kind) {
        NamedValues variables = host.resolveVariables(kind, getOrCreateGroup(AnsibleGroup.ALL));
        Optional<NameMeaning> role = variables.findRole().map(NameMeaning::ofRoles);
        Optional<String> exclusion = findOtherProduct(host, variables)
                .filter(product -> kind.equals("cassandra"))
                .map(product -> "hosts whose software " + product.describe())
                .or(() -> role.flatMap(NameMeaning::exclusion).map(reason -> "hosts whose role " + reason))
                .or(() -> Stream.concat(
                                variables.listStates().filter(MachineStates::isOutOfService),
                                host.listAllGroups().stream()
                                        .map(AnsibleGroup::name)
                                        .filter(MachineStates::isRetired))
                        .findFirst()
                        .map(state -> "hosts that are " + Quoted.of(state)));
        if (exclusion.isPresent()) {
            leaveOut(host, exclusion.get());
            return;
        }
        NameMeaning.of(host.name().replaceFirst("\\..*", "")).exclusion().ifPresent(reason -> collector
                .problems()
                .notes()
                .addQuestion(
                        host.location(),
                        "Host " + Quoted.of(host.name()) + " " + reason + ", but its group makes it a node of " + kind
                                + ": remove it from that group if it is none"));
        FactRow row = createRow(host, kind, variables);
        boolean isController = kind.equals("kafka")
                && (isOnlyController(host)
                        || role.filter(NameMeaning::isController).isPresent());
        if (isController
                && variables
                        .findValue(AnsibleHost.COMBINED)
                        .filter(value -> value.text().matches("(?i)true|yes"))
                        .isPresent()) {
            row.with(Column.METADATA, "kraft");
            isController = false;
        } else if (isController) {
            row.asController();
        }
        List<AnsibleGroup> ownGroups = host.listGroupsOf(kind);
        List<AnsibleGroup> nodeGroups =
                ownGroups.stream().filter(group -> !group.hasOnlyControllers()).toList();
        guesser.complete(row, host, isController || nodeGroups.isEmpty() ? ownGroups : nodeGroups, isController);
        Regions.inferProviderAndRegion(row.getText(Column.RACK), row);
        collector.add(row);
    }

    /** Finds another product in the variables or among the parents: DSE's inventories have a child group {@code cassandra}. */
    private static Optional<OtherProduct> findOtherProduct(AnsibleHost host, NamedValues variables) {
        return variables.findOtherProduct().or(() -> host.listGroupsOf("cassandra").stream()
                .filter(group -> !group.isListedInMapping())
                .flatMap(group -> group.listLineage().stream())
                .flatMap(group -> OtherProduct.findIn(group.name()).stream())
                .findFirst());
    }

    private FactRow createRow(AnsibleHost host, String kind, NamedValues variables) {
        FactRow row = FactRow.fromTool(host.location()).with(Column.KIND, kind).with(Column.HOST, host.name());
        variables.resolveEnvironment(row, collector);
        variables
                .findValue(NamedValues.PLACEMENT)
                .map(Scalar::text)
                .filter(Regions::isAwsZone)
                .ifPresent(zone -> {
                    variables.placeInZone(zone, row, collector);
                    variables.notePlacementValues(row, collector);
                });
        variables.copyTo(row, EXCLUDED_COLUMNS);
        variables.copyPlainVersion(row, collector);
        // With AWS Systems Manager, ansible_host is an instance id instead of an address.
        boolean usesSystemsManager = variables
                .findValue(AnsibleHost.CONNECTION)
                .filter(plugin -> plugin.text().endsWith("aws_ssm"))
                .isPresent();
        variables
                .findValue(AnsibleHost.SSH_ADDRESS)
                .filter(address -> !usesSystemsManager)
                .ifPresent(address -> row.with(Column.ADDRESS, address.place(), address.text()));
        row.with(Column.ADDRESS, IP_ADDRESS.matcher(host.name()).matches() ? host.name() : "");
        if (kind.equals("kafka")) {
            variables
                    .findText(Column.ZOOKEEPER)
                    .filter(servers -> servers.contains(":"))
                    .ifPresent(servers -> ServerPropertiesReader.parseZooKeeperConnect(servers, row));
            variables
                    .findValue(AnsibleHost.QUORUM)
                    .ifPresent(voters -> row.withIdentity(ServerPropertiesReader.identifyQuorum(voters.text())));
        } else {
            variables
                    .findValue(AnsibleHost.SEEDS)
                    .ifPresent(seeds -> row.withIdentity(ClusterIdentity.of(
                            "seed",
                            List.of((seeds.text() + "," + host.name() + "," + row.getText(Column.ADDRESS))
                                    .split("(:7\\d{3})?[,\\s'\"\\[\\]]+")))));
        }
        return row;
    }

    /**
     * Returns whether the host is in a group of controllers and in no group of brokers. Ancestors of the controllers' group do not count as such, and neither
     * does a group that repeats the hosts of a group named after brokers.
     */
    private boolean isOnlyController(AnsibleHost host) {
        Set<AnsibleGroup> controllerGroups = host.groups().stream()
                .filter(AnsibleGroup::hasOnlyControllers)
                .flatMap(group -> group.listLineage().stream())
                .collect(Collectors.toSet());
        boolean isNamedBroker = host.groups().stream().anyMatch(AnsibleGroup::isNamedAfterBrokers);
        return !controllerGroups.isEmpty()
                && host.listGroupsOf("kafka").stream()
                        .allMatch(group -> controllerGroups.contains(group)
                                || (!isNamedBroker
                                        && hasBrokerSubset.computeIfAbsent(group, this::containsBrokerGroup)));
    }

    private boolean containsBrokerGroup(AnsibleGroup group) {
        return groups.values().stream()
                .anyMatch(other -> other.isNamedAfterBrokers()
                        && !other.hosts().isEmpty()
                        && group.hosts().containsAll(other.hosts()));
    }
}

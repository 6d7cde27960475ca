package io.convoy.migration.provision.files;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.provision.NodeOrder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The JSON description of a node to create, stop or delete, as provisioning scripts and operators receive it. The field
 * names are part of the provisioner protocol.
 *
 * @param secrets the secret references in {@code settings} and {@code files}, which must be resolved on the node
 * @param files the content of each configuration file, by name
 * @param mark see {@link NodeOrder#mark()}
 */
public record OrderDocument(
        String cluster,
        String node,
        NodeOrder.Placement placement,
        Optional<String> address,
        String software,
        String version,
        Map<String, String> settings,
        Map<String, Integer> ports,
        List<String> secrets,
        Map<String, String> files,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> mark) {

    public static OrderDocument of(NodeOrder order) {
        Map<String, String> files = NodeFiles.render(order);
        List<String> secrets = Stream.concat(order.settings().values().stream(), files.values().stream())
                .flatMap(text -> Provisioning.SECRET_REFERENCE.matcher(text).results())
                .map(reference -> reference.group(1))
                .distinct()
                .sorted()
                .toList();
        return new OrderDocument(
                order.cluster().value(),
                order.node(),
                order.placement(),
                order.address(),
                order.software(),
                order.version(),
                order.settings(),
                order.ports(),
                secrets,
                files,
                order.mark());
    }

    /** Returns a copy for changing single settings, whose files would be incomplete. */
    public OrderDocument withoutFiles() {
        return new OrderDocument(
                cluster, node, placement, address, software, version, settings, ports, secrets, Map.of(), mark);
    }

    /** Returns a copy without configuration, for stopping or deleting the node. */
    public OrderDocument withoutConfiguration() {
        Map<String, String> idSetting = new TreeMap<>(settings);
        idSetting.keySet().retainAll(Set.of(NodeOrder.NODE_ID_KEY));
        return new OrderDocument(
                cluster, node, placement, address, software, version, idSetting, ports, List.of(), Map.of(), mark);
    }
}

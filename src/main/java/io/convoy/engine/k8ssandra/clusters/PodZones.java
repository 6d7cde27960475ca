package io.convoy.engine.k8ssandra.clusters;

import io.convoy.engine.k8ssandra.client.KubernetesApi;
import io.convoy.engine.k8ssandra.client.KubernetesSide;
import io.convoy.engine.k8ssandra.client.RbacPermission;
import io.convoy.engine.k8ssandra.model.CassandraDatacenter;
import io.convoy.engine.k8ssandra.model.K8ssandraDatacenter;
import io.convoy.engine.k8ssandra.model.Rack;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The zones in which a new datacenter's pods really run.
 *
 * @param description what was seen, or why nothing could be
 * @param hasSharedZone whether racks share a zone without being tied to it, although the Kubernetes cluster has others
 */
record PodZones(String description, boolean hasSharedZone) {

    static PodZones read(KubernetesSide side, K8ssandraDatacenter datacenter) {
        KubernetesApi api = side.apiOf(datacenter);
        String unchecked = "The zones of " + datacenter.cassandraName() + " were not checked: ";
        if (!api.isAllowed(new RbacPermission("list", ResourceKind.NODE, KubernetesApi.ALL_NAMESPACES))) {
            return new PodZones(unchecked + "Convoy may not list nodes", false);
        }
        Map<String, String> zonesByNode = new HashMap<>();
        api.list(ResourceKind.NODE, KubernetesApi.ALL_NAMESPACES)
                .forEach(node -> node.findLabel(Rack.ZONE_LABEL).ifPresent(zone -> zonesByNode.put(node.name(), zone)));
        Map<String, Set<String>> racksByZone = new TreeMap<>();
        for (Resource pod : side.listPodResources(side.locate(datacenter))) {
            pod.textAt("spec", "nodeName").map(zonesByNode::get).ifPresent(zone -> racksByZone
                    .computeIfAbsent(zone, key -> new TreeSet<>())
                    .add(pod.findLabel(CassandraDatacenter.RACK_LABEL).orElse("default")));
        }
        if (racksByZone.isEmpty()) {
            return new PodZones(unchecked + "Convoy sees no pod on a node with the label " + Rack.ZONE_LABEL, false);
        }
        boolean isShared = racksByZone.entrySet().stream()
                .filter(zone -> zone.getValue().size() > 1)
                .anyMatch(zone -> datacenter.racks().stream()
                        .anyMatch(rack -> zone.getValue().contains(rack.name()) && !rack.isPinnedTo(zone.getKey())));
        return new PodZones(
                "The racks of " + datacenter.cassandraName() + " by zone: " + racksByZone,
                isShared && Set.copyOf(zonesByNode.values()).size() > 1);
    }
}

package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Maintains the pod and volume claim objects in a lab API server, in place of the kubelets and storage controllers that
 * the lab lacks.
 */
final class PodKeeper {

    private static final String NO_GRACE = "?gracePeriodSeconds=0";

    private final KubernetesApi api;

    PodKeeper(KubernetesApi api) {
        this.api = api;
    }

    /**
     * Creates missing pods and updates their status. A pod with an address is reported as ready, and a pod with an
     * empty address as pending.
     */
    void show(DatacenterWish wish, Map<CassandraPod, String> addresses) {
        Map<String, KubernetesObject> known = pods(wish);
        addresses.forEach((pod, address) -> {
            KubernetesObject shown = known.get(pod.name());
            if (shown == null) {
                create(wish, pod);
            }
            if (shown == null || !shown.status().path("podIP").asText().equals(address)) {
                api.merge(at(wish, ResourceKind.POD, pod.name()) + "/status", status(address));
            }
        });
    }

    private Map<String, KubernetesObject> pods(DatacenterWish wish) {
        return api
                .list(ResourceKind.POD.in(wish.resource().namespace()) + "?labelSelector=" + Names.POD_DATACENTER
                        + "%3D" + wish.resource().name())
                .stream()
                .map(KubernetesObject::new)
                .collect(Collectors.toMap(KubernetesObject::name, Function.identity()));
    }

    private void create(DatacenterWish wish, CassandraPod pod) {
        api.createIfAbsent(ResourceKind.VOLUME_CLAIM.in(wish.resource().namespace()), claim(wish, pod));
        ObjectNode object = named(wish, pod, pod.name());
        ObjectNode spec = object.putObject("spec").put("nodeName", "lab");
        spec.putArray("containers")
                .addObject()
                .put("name", "cassandra")
                .put(
                        "image",
                        "k8ssandra/cass-management-api:"
                                + wish.resource().spec().path("serverVersion").asText());
        spec.putArray("volumes")
                .addObject()
                .put("name", "server-data")
                .putObject("persistentVolumeClaim")
                .put("claimName", claimOf(pod.name()));
        api.createIfAbsent(ResourceKind.POD.in(wish.resource().namespace()), object);
    }

    private static ObjectNode claim(DatacenterWish wish, CassandraPod pod) {
        ObjectNode claim = named(wish, pod, claimOf(pod.name()));
        claim.set("spec", wish.resource().spec().at("/storageConfig/cassandraDataVolumeClaimSpec"));
        return claim;
    }

    private static String claimOf(String pod) {
        return "server-data-" + pod;
    }

    private static ObjectNode named(DatacenterWish wish, CassandraPod pod, String name) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.putObject("metadata")
                .put("name", name)
                .putObject("labels")
                .put(Names.POD_CLUSTER, wish.ring().value())
                .put(Names.POD_DATACENTER, wish.resource().name())
                .put(Names.POD_RACK, pod.rack())
                .put(Names.POD_STATE, "Started");
        return object;
    }

    private static ObjectNode status(String address) {
        boolean ready = !address.isEmpty();
        ObjectNode change = JsonNodeFactory.instance.objectNode();
        ObjectNode status = change.putObject("status").put("phase", ready ? "Running" : "Pending");
        if (ready) {
            status.put("podIP", address).putArray("podIPs").addObject().put("ip", address);
        } else {
            status.putNull("podIP").putNull("podIPs");
        }
        status.set(
                "conditions",
                new Conditions(JsonNodeFactory.instance.objectNode())
                        .set("Ready", ready)
                        .json());
        return change;
    }

    /** Deletes the datacenter's pods, and also their volume claims unless {@code keepVolumes} is set. */
    void clear(DatacenterWish wish, boolean keepVolumes) {
        pods(wish).keySet().forEach(pod -> {
            api.delete(at(wish, ResourceKind.POD, pod) + NO_GRACE);
            if (!keepVolumes) {
                api.delete(at(wish, ResourceKind.VOLUME_CLAIM, claimOf(pod)) + NO_GRACE);
            }
        });
    }

    private static String at(DatacenterWish wish, ResourceKind kind, String name) {
        return kind.at(wish.resource().namespace(), name);
    }
}

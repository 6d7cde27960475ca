package io.convoy.engine.k8ssandra.model;

import io.convoy.inventory.model.Endpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A typed view of a CassandraDatacenter resource, in which cass-operator describes one datacenter and the status of its
 * nodes.
 */
public record CassandraDatacenter(Resource resource) {

    /**
     * The annotation that controls whether the volumes are deleted with the resource. They are, unless it is {@code
     * false}.
     */
    public static final String DELETE_VOLUMES_ANNOTATION = "cassandra.datastax.com/delete-pvc";

    /** The label on the resources that cass-operator creates for a datacenter. */
    public static final String DATACENTER_LABEL = "cassandra.datastax.com/datacenter";

    /** The label with the Cassandra cluster's name on the resources that cass-operator creates. */
    public static final String CLUSTER_LABEL = "cassandra.datastax.com/cluster";

    public static final String RACK_LABEL = "cassandra.datastax.com/rack";

    private static final int MANAGEMENT_PORT = 8080;

    /**
     * A pod with a Cassandra node that has an address.
     *
     * @param address the address by which the ring knows the node; with NodePorts, this is the address of the pod's
     *     host
     * @param managementApi the pod's own IP address and the port of its Management API
     */
    public record PodNode(String pod, String address, String rack, Endpoint managementApi) {

        /** Reads the node of a pod; empty if the pod has no address or is terminating. */
        public static Optional<PodNode> fromPod(Resource pod, boolean usesNodePorts) {
            int port = pod.listAt("spec", "containers").stream()
                    .flatMap(container -> container.listAt("ports").stream())
                    .filter(candidate -> candidate.textAt("name").equals(Optional.of("mgmt-api-http")))
                    .mapToInt(candidate -> candidate.intAt("containerPort").orElse(MANAGEMENT_PORT))
                    .findFirst()
                    .orElse(MANAGEMENT_PORT);
            return pod.textAt("status", "podIP")
                    .filter(address -> !pod.isBeingDeleted())
                    .map(address -> new PodNode(
                            pod.name(),
                            usesNodePorts ? pod.textAt("status", "hostIP").orElse(address) : address,
                            pod.findLabel(RACK_LABEL).orElse("default"),
                            new Endpoint(address, port)));
        }
    }

    /** Returns the cluster's name in Cassandra. */
    public String clusterName() {
        return resource.textAt("spec", "clusterName").orElse("");
    }

    public boolean belongsToK8ssandraCluster() {
        return resource.findLabel(K8ssandraCluster.CLUSTER_LABEL).isPresent();
    }

    public String name() {
        return resource.name();
    }

    /** Returns the datacenter's name in Cassandra, which may differ from the resource's name. */
    public String cassandraName() {
        return resource.textAt("spec", "datacenterName").orElse(name());
    }

    public int size() {
        return resource.intAt("spec", "size").orElse(0);
    }

    public boolean keepsVolumes() {
        return resource.findAnnotation(DELETE_VOLUMES_ANNOTATION).equals(Optional.of("false"));
    }

    /** Returns the nodes whose address the status lists, ordered by pod name. Older operators list none. */
    public List<PodNode> nodes() {
        List<PodNode> nodes = new ArrayList<>();
        resource.entriesAt("status", "nodeStatuses").forEach((pod, status) -> status.textAt("ip")
                .ifPresent(address -> nodes.add(new PodNode(
                        pod,
                        address,
                        status.textAt("rack").orElse("default"),
                        new Endpoint(address, MANAGEMENT_PORT)))));
        nodes.sort(java.util.Comparator.comparing(PodNode::pod));
        return nodes;
    }

    /**
     * Returns the reason why not all nodes run according to the current specification; empty if the datacenter is
     * ready.
     */
    public Optional<String> findNotReadyReason() {
        int observedGeneration = resource.intAt("status", "observedGeneration").orElse(0);
        int generation = resource.intAt("metadata", "generation").orElse(0);
        if (observedGeneration != 0 && observedGeneration < generation) {
            return Optional.of("its operator has not seen the latest change yet");
        }
        if (resource.findCondition("Valid")
                .flatMap(validCondition -> validCondition.textAt("status"))
                .equals(Optional.of("False"))) {
            return Optional.of("cass-operator cannot carry it out: "
                    + resource.findCondition("Valid")
                            .flatMap(validCondition -> validCondition.textAt("message"))
                            .orElse("no reason is given"));
        }
        if (!resource.isConditionTrue("Ready")) {
            return Optional.of(nodes().size() + " of " + size() + " nodes have started");
        }
        String progress = resource.textAt("status", "cassandraOperatorProgress").orElse("");
        return progress.equals("Ready") ? Optional.empty() : Optional.of("cass-operator is still updating it");
    }
}

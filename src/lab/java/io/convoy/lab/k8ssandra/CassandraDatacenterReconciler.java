package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.servers.LabCassandraProbe;
import io.convoy.provision.ProvisionState;
import io.convoy.provision.Provisioner;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates how cass-operator reconciles a CassandraDatacenter that is not being deleted: its nodes, pods, superuser
 * and status.
 *
 * <p>Each pod is backed by a real Cassandra process in the lab, the set of local test servers. {@code pod.order()}
 * specifies that process, and {@code spec.ringName()} names the Cassandra cluster that it belongs to. An empty address
 * means that the pod does not serve clients.
 */
final class CassandraDatacenterReconciler {

    private static final String SUPERUSER_UPSERTED_FIELD = "superUserUpserted";

    private final LabKubernetesCluster cluster;
    private final Lab lab;
    private final Provisioner provisioner;
    private final RingAdminSessions ringSessions;
    private final PodReconciler pods;
    private final ManagementApiServers managementApis;

    CassandraDatacenterReconciler(
            LabKubernetesCluster cluster,
            Lab lab,
            RingAdminSessions ringSessions,
            ManagementApiServers managementApis) {
        this.cluster = cluster;
        this.lab = lab;
        this.provisioner = lab.provisioner();
        this.ringSessions = ringSessions;
        this.pods = new PodReconciler(cluster.api());
        this.managementApis = managementApis;
    }

    /** Moves the datacenter one step towards the state that its resource specifies. */
    void reconcile(KubernetesObject resource) {
        CassandraDatacenterSpec spec = new CassandraDatacenterSpec(cluster.context(), resource);
        Finalizers.add(
                cluster.api(), LabResourceKind.CASSANDRA_DATACENTER, resource, K8ssandraNames.DATACENTER_FINALIZER);
        Map<CassandraPod, String> addresses = new LinkedHashMap<>();
        spec.listPods(chooseSeeds(spec))
                .forEach(pod -> addresses.put(pod, spec.isStopped() ? stopPod(pod) : startPod(spec, pod)));
        pods.publishPods(spec, addresses);
        boolean isUp = !spec.isStopped() && !addresses.containsValue("");
        ObjectNode status = ResourceStatus.mutableCopyOf(resource);
        if (isUp) {
            addresses.forEach((pod, address) -> managementApis.ensureStarted(pod.name(), address));
            ensureSuperuser(spec, addresses, status);
        }
        fillStatus(spec, addresses, isUp, status);
        ResourceStatus.writeIfChanged(cluster.api(), LabResourceKind.CASSANDRA_DATACENTER, resource, status);
    }

    /** Returns the resource's additional seeds plus the datacenter's own first node. */
    private List<String> chooseSeeds(CassandraDatacenterSpec spec) {
        List<String> seeds = new ArrayList<>(spec.additionalSeeds());
        CassandraPod firstPod = spec.listPods(seeds).get(0);
        seeds.add(findNode(spec, firstPod).map(LabNode::address).orElseGet(() -> lab.defineCassandraCluster(
                        spec.ringName(), List.of(firstPod.order()))
                .addresses()
                .get(0)));
        return seeds;
    }

    private Optional<LabNode> findNode(CassandraDatacenterSpec spec, CassandraPod pod) {
        return lab.directory().findNode(spec.ringName().value(), pod.order().node());
    }

    /**
     * Starts the pod's node and returns its address once it serves clients. The result is an empty string while the
     * node starts, or if it failed.
     */
    private String startPod(CassandraDatacenterSpec spec, CassandraPod pod) {
        Optional<String> servingAddress = findNode(spec, pod)
                .filter(LabNode::isRunning)
                .map(LabNode::address)
                .filter(address -> reportedAddressOf(spec, pod).equals(address));
        if (servingAddress.isPresent()) {
            return servingAddress.get();
        }
        return provisioner.provide(pod.order()) instanceof ProvisionState.Present present ? present.address() : "";
    }

    private static String reportedAddressOf(CassandraDatacenterSpec spec, CassandraPod pod) {
        return spec.resource()
                .status()
                .path("nodeStatuses")
                .path(pod.name())
                .path("ip")
                .asText();
    }

    private String stopPod(CassandraPod pod) {
        provisioner.stop(pod.order());
        return "";
    }

    /**
     * Creates the superuser from the Kubernetes secret, unless that was done before or the datacenter is annotated to
     * skip user creation. A datacenter with additional seeds joins an existing cluster, so the role is created through
     * an existing superuser. The login is then remembered for the simulated operators' later CQL sessions.
     */
    private void ensureSuperuser(CassandraDatacenterSpec spec, Map<CassandraPod, String> addresses, ObjectNode status) {
        KubernetesObject resource = spec.resource();
        String secretName = resource.spec().path("superuserSecretName").asText(spec.ringName() + "-superuser");
        KubernetesObject secret = cluster.api()
                .get(LabResourceKind.SECRET.objectPath(resource.namespace(), secretName))
                .map(KubernetesObject::new)
                .orElseThrow(() -> new LabException("There is no secret " + secretName));
        CqlClientConfig superuser = new CqlClientConfig(
                List.copyOf(addresses.values()),
                spec.datacenterName(),
                decodeSecretValue(secret, "username"),
                decodeSecretValue(secret, "password"));
        if (!status.has(SUPERUSER_UPSERTED_FIELD)
                && !resource.annotation(K8ssandraNames.SKIP_USER_CREATION).equals(Optional.of("true"))) {
            if (spec.additionalSeeds().isEmpty()) {
                LabAccounts.createSuperuser(superuser);
            } else {
                ringSessions.runAsSuperuser(spec.ringName(), administrator -> administrator.upsertSuperuser(superuser));
            }
            status.put(SUPERUSER_UPSERTED_FIELD, StatusConditions.currentTimestamp());
        }
        ringSessions.registerSuperuser(spec.ringName(), superuser.user(), superuser.password());
    }

    private static String decodeSecretValue(KubernetesObject secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.json().path("data").path(key).asText()), StandardCharsets.UTF_8);
    }

    private static void fillStatus(
            CassandraDatacenterSpec spec, Map<CassandraPod, String> addresses, boolean isUp, ObjectNode status) {
        status.put("observedGeneration", spec.resource().generation())
                .put("datacenterName", spec.datacenterName())
                .put("cassandraOperatorProgress", isUp || spec.isStopped() ? "Ready" : "Updating");
        ObjectNode nodes = status.putObject("nodeStatuses");
        addresses.forEach((pod, address) -> {
            if (!address.isEmpty()) {
                nodes.putObject(pod.name())
                        .put("hostID", findHostId(spec, pod, address))
                        .put("ip", address)
                        .put("rack", pod.rack());
            }
        });
        StatusConditions conditions = new StatusConditions(spec.resource().status())
                .set("Valid", true)
                .set("Healthy", isUp)
                .set("Ready", isUp)
                .set("Updating", false)
                .set("Stopped", spec.isStopped());
        if (isUp) {
            conditions.set("Initialized", true);
        }
        status.set("conditions", conditions.toJson());
    }

    private static String findHostId(CassandraDatacenterSpec spec, CassandraPod pod, String address) {
        String reportedHostId = spec.resource()
                .status()
                .path("nodeStatuses")
                .path(pod.name())
                .path("hostID")
                .asText();
        return reportedHostId.isEmpty()
                ? new LabCassandraProbe(address)
                        .readStorageServiceAttribute("LocalHostId")
                        .map(Object::toString)
                        .orElse("")
                : reportedHostId;
    }
}

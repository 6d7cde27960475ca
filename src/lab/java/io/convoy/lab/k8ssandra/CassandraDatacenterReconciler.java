package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabResourceKind;
import io.convoy.lab.management.ManagementClient;
import io.convoy.lab.servers.LabCassandraProbe;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Simulates how cass-operator reconciles a CassandraDatacenter: it creates the StatefulSets, starts Cassandra in their
 * pods, creates the roles and reports the status.
 */
final class CassandraDatacenterReconciler {

    private static final String USERS_UPSERTED_FIELD = "usersUpserted";
    private static final String STARTING = "Starting";
    private static final String STARTED = "Started";

    private final LabKubernetesClient api;
    private final RingAdminSessions ringSessions;
    private final DatacenterRemoval removal;

    CassandraDatacenterReconciler(LabKubernetesClient api, RingAdminSessions ringSessions) {
        this.api = api;
        this.ringSessions = ringSessions;
        this.removal = new DatacenterRemoval(api);
    }

    /** Moves the datacenter one step towards the state that its resource specifies. */
    void reconcile(KubernetesObject resource) {
        CassandraDatacenterSpec spec = new CassandraDatacenterSpec(resource);
        if (resource.isBeingDeleted()) {
            removal.reconcile(spec);
            return;
        }
        Finalizers.add(api, LabResourceKind.CASSANDRA_DATACENTER, resource, K8ssandraNames.DATACENTER_FINALIZER);
        ObjectNode status = ResourceStatus.mutableCopyOf(resource);
        if (status.path("observedGeneration").asLong() != resource.generation()) {
            List<String> seeds = new ArrayList<>();
            resource.spec().path("additionalSeeds").forEach(seed -> seeds.add(seed.asText()));
            spec.additionalSeeds(api).publish(OperatorKind.CASS, seeds);
            spec.applyStatefulSets(api, spec.isStopped() ? 0 : spec.size());
        }
        List<KubernetesObject> pods =
                spec.listPods(api).stream().filter(pod -> !pod.isBeingDeleted()).toList();
        startPods(pods);
        List<KubernetesObject> startedPods = pods.stream()
                .filter(pod -> pod.hasCondition("Ready") && pod.hasLabel(K8ssandraNames.POD_STATE, STARTED))
                .toList();
        boolean isUp = !spec.isStopped() && startedPods.size() == spec.size();
        if (isUp) {
            ensureUsers(
                    spec,
                    startedPods.stream()
                            .map(CassandraDatacenterReconciler::addressOf)
                            .toList(),
                    status);
        }
        fillStatus(spec, startedPods, isUp, status);
        ResourceStatus.writeIfChanged(api, LabResourceKind.CASSANDRA_DATACENTER, resource, status);
    }

    /** Starts Cassandra in one pod at a time. Ready pods are seeds; while there is none, the first pod is. */
    private void startPods(List<KubernetesObject> pods) {
        boolean hasSeed = pods.stream().anyMatch(pod -> pod.hasLabel(K8ssandraNames.POD_SEED, "true"));
        boolean isStarting = pods.stream().anyMatch(pod -> pod.hasLabel(K8ssandraNames.POD_STATE, STARTING));
        for (KubernetesObject pod : pods) {
            if (!isStarting
                    && pod.hasLabel(K8ssandraNames.POD_STATE, CassandraDatacenterSpec.READY_TO_START)
                    && !addressOf(pod).isEmpty()) {
                if (!hasSeed) {
                    labelPod(pod, Map.of(K8ssandraNames.POD_SEED, "true"));
                }
                new ManagementClient(addressOf(pod)).startCassandra();
                labelPod(pod, Map.of(K8ssandraNames.POD_STATE, STARTING));
                isStarting = true;
            } else if (pod.hasLabel(K8ssandraNames.POD_STATE, STARTING) && pod.hasCondition("Ready")) {
                labelPod(pod, Map.of(K8ssandraNames.POD_STATE, STARTED, K8ssandraNames.POD_SEED, "true"));
            }
        }
    }

    private void labelPod(KubernetesObject pod, Map<String, String> labels) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        labels.forEach(patch.withObject("/metadata/labels")::put);
        api.mergePatch(LabResourceKind.POD.pathOf(pod), patch);
    }

    static String addressOf(KubernetesObject pod) {
        return pod.status().path("podIP").asText();
    }

    /**
     * Creates the superuser and the resource's other users from their secrets, or overwrites their passwords, unless an
     * annotation forbids it. In a cluster that exists already, that takes the login of a known superuser.
     */
    private void ensureUsers(CassandraDatacenterSpec spec, List<String> addresses, ObjectNode status) {
        KubernetesObject resource = spec.resource();
        boolean isCurrent = status.has(USERS_UPSERTED_FIELD)
                && status.path("observedGeneration").asLong() == resource.generation();
        boolean skipsUsers =
                resource.annotation(K8ssandraNames.SKIP_USER_CREATION).equals(Optional.of("true"));
        if (isCurrent || (skipsUsers && ringSessions.hasSuperuser(spec.ringName()))) {
            return;
        }
        CqlClientConfig superuser = readLogin(
                spec, addresses, resource.spec().path("superuserSecretName").asText(spec.ringName() + "-superuser"));
        if (skipsUsers) {
            // The ring began on machines. Unlike the real operators, the simulated ones need a login to alter
            // keyspaces.
            ringSessions.registerSuperuser(spec.ringName(), superuser.user(), superuser.password());
            return;
        }
        if (ringSessions.hasSuperuser(spec.ringName())) {
            ringSessions.runAsSuperuser(spec.ringName(), administrator -> administrator.upsertSuperuser(superuser));
        } else {
            LabAccounts.createSuperuser(superuser);
        }
        ringSessions.registerSuperuser(spec.ringName(), superuser.user(), superuser.password());
        for (String secretName : resource.spec().path("users").findValuesAsText("secretName")) {
            CqlClientConfig user = readLogin(spec, addresses, secretName);
            ringSessions.runAsSuperuser(spec.ringName(), administrator -> administrator.upsertSuperuser(user));
        }
        status.put(USERS_UPSERTED_FIELD, StatusConditions.currentTimestamp());
    }

    private CqlClientConfig readLogin(CassandraDatacenterSpec spec, List<String> addresses, String secretName) {
        KubernetesObject secret = api.get(
                        LabResourceKind.SECRET.objectPath(spec.resource().namespace(), secretName))
                .map(KubernetesObject::new)
                .orElseThrow(() -> new LabException("There is no secret " + secretName));
        return new CqlClientConfig(
                addresses, spec.datacenterName(), secret.secretValue("username"), secret.secretValue("password"));
    }

    private static void fillStatus(
            CassandraDatacenterSpec spec, List<KubernetesObject> startedPods, boolean isUp, ObjectNode status) {
        status.put("observedGeneration", spec.resource().generation())
                .put("datacenterName", spec.datacenterName())
                .put("cassandraOperatorProgress", isUp || spec.isStopped() ? "Ready" : "Updating");
        for (KubernetesObject pod : startedPods) {
            ObjectNode node = status.withObject("/nodeStatuses/" + pod.name())
                    .put("ip", addressOf(pod))
                    .put("rack", pod.label(K8ssandraNames.POD_RACK).orElseThrow());
            if (!node.has("hostID")) {
                new LabCassandraProbe(addressOf(pod))
                        .readStorageServiceAttribute("LocalHostId")
                        .ifPresent(id -> node.put("hostID", id.toString()));
            }
        }
        StatusConditions conditions = new StatusConditions(spec.resource().status())
                .set("Valid", true)
                .set("Healthy", isUp)
                .set("Updating", false)
                .set("Stopped", spec.isStopped());
        // The real operator leaves Ready true when a pod is lost later.
        if (isUp || spec.isStopped()) {
            conditions.set("Initialized", true).set("Ready", isUp);
        }
        status.set("conditions", conditions.toJson());
    }
}

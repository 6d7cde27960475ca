package io.convoy.lab.k8ssandra;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.cassandraclients.LabAccounts;
import io.convoy.lab.files.LabException;
import io.convoy.lab.kubernetes.KubernetesCluster;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.servers.CassandraLook;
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
 */
final class DatacenterOperator {

    private static final String SUPERUSER_DONE = "superUserUpserted";

    private final KubernetesCluster cluster;
    private final Lab lab;
    private final Provisioner provisioner;
    private final Rings rings;
    private final PodKeeper pods;
    private final ManagementApis management;

    DatacenterOperator(KubernetesCluster cluster, Lab lab, Rings rings, ManagementApis management) {
        this.cluster = cluster;
        this.lab = lab;
        this.provisioner = lab.provisioner();
        this.rings = rings;
        this.pods = new PodKeeper(cluster.api());
        this.management = management;
    }

    /** Moves the datacenter one step towards the state that its resource specifies. */
    void reconcile(KubernetesObject resource) {
        DatacenterWish wish = new DatacenterWish(cluster.context(), resource);
        Finalizers.add(cluster.api(), ResourceKind.CASSANDRA_DATACENTER, resource, Names.DATACENTER_FINALIZER);
        Map<CassandraPod, String> addresses = new LinkedHashMap<>();
        wish.pods(seeds(wish)).forEach(pod -> addresses.put(pod, wish.stopped() ? stop(pod) : start(wish, pod)));
        pods.show(wish, addresses);
        boolean up = !wish.stopped() && !addresses.containsValue("");
        ObjectNode status = Status.of(resource);
        if (up) {
            addresses.forEach((pod, address) -> management.open(pod.name(), address));
            rememberSuperuser(wish, addresses, status);
        }
        describe(wish, addresses, up, status);
        Status.write(cluster.api(), ResourceKind.CASSANDRA_DATACENTER, resource, status);
    }

    /** Returns the resource's additional seeds plus the datacenter's own first node. */
    private List<String> seeds(DatacenterWish wish) {
        List<String> seeds = new ArrayList<>(wish.additionalSeeds());
        CassandraPod first = wish.pods(seeds).get(0);
        seeds.add(node(wish, first).map(LabNode::address).orElseGet(() -> lab.cassandra(
                        wish.ring(), List.of(first.order()))
                .addresses()
                .get(0)));
        return seeds;
    }

    private Optional<LabNode> node(DatacenterWish wish, CassandraPod pod) {
        return lab.directory().node(wish.ring().value(), pod.order().node());
    }

    /**
     * Starts the pod's node and returns its address once it serves clients. The result is an empty string while the
     * node starts, or if it failed.
     */
    private String start(DatacenterWish wish, CassandraPod pod) {
        Optional<String> served = node(wish, pod)
                .filter(LabNode::isRunning)
                .map(LabNode::address)
                .filter(address -> knownStatus(wish, pod).equals(address));
        if (served.isPresent()) {
            return served.get();
        }
        return provisioner.provide(pod.order()) instanceof ProvisionState.Present present ? present.address() : "";
    }

    private static String knownStatus(DatacenterWish wish, CassandraPod pod) {
        return wish.resource()
                .status()
                .path("nodeStatuses")
                .path(pod.name())
                .path("ip")
                .asText();
    }

    private String stop(CassandraPod pod) {
        provisioner.stop(pod.order());
        return "";
    }

    /**
     * Creates the superuser from the secret unless another datacenter is responsible for that, and registers the login
     * for later sessions. The ring may be older than this datacenter.
     */
    private void rememberSuperuser(DatacenterWish wish, Map<CassandraPod, String> addresses, ObjectNode status) {
        KubernetesObject resource = wish.resource();
        String secret = resource.spec().path("superuserSecretName").asText(wish.ring() + "-superuser");
        KubernetesObject login = cluster.api()
                .get(ResourceKind.SECRET.at(resource.namespace(), secret))
                .map(KubernetesObject::new)
                .orElseThrow(() -> new LabException("There is no secret " + secret));
        ClientRoute superuser = new ClientRoute(
                List.copyOf(addresses.values()), wish.datacenter(), text(login, "username"), text(login, "password"));
        if (!status.has(SUPERUSER_DONE)
                && !resource.annotation(Names.SKIP_USER_CREATION).equals(Optional.of("true"))) {
            if (wish.additionalSeeds().isEmpty()) {
                LabAccounts.createSuperuser(superuser);
            } else {
                rings.change(wish.ring(), administrator -> administrator.allowSuperuser(superuser));
            }
            status.put(SUPERUSER_DONE, Conditions.now());
        }
        rings.remember(wish.ring(), superuser.user(), superuser.password());
    }

    private static String text(KubernetesObject secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.json().path("data").path(key).asText()), StandardCharsets.UTF_8);
    }

    private static void describe(
            DatacenterWish wish, Map<CassandraPod, String> addresses, boolean up, ObjectNode status) {
        status.put("observedGeneration", wish.resource().generation())
                .put("datacenterName", wish.datacenter())
                .put("cassandraOperatorProgress", up || wish.stopped() ? "Ready" : "Updating");
        ObjectNode nodes = status.putObject("nodeStatuses");
        addresses.forEach((pod, address) -> {
            if (!address.isEmpty()) {
                nodes.putObject(pod.name())
                        .put("hostID", hostId(wish, pod, address))
                        .put("ip", address)
                        .put("rack", pod.rack());
            }
        });
        Conditions conditions = new Conditions(wish.resource().status())
                .set("Valid", true)
                .set("Healthy", up)
                .set("Ready", up)
                .set("Updating", false)
                .set("Stopped", wish.stopped());
        if (up) {
            conditions.set("Initialized", true);
        }
        status.set("conditions", conditions.json());
    }

    private static String hostId(DatacenterWish wish, CassandraPod pod, String address) {
        String known = wish.resource()
                .status()
                .path("nodeStatuses")
                .path(pod.name())
                .path("hostID")
                .asText();
        return known.isEmpty()
                ? new CassandraLook(address)
                        .storageService("LocalHostId")
                        .map(Object::toString)
                        .orElse("")
                : known;
    }
}

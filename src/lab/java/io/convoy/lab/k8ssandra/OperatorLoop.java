package io.convoy.lab.k8ssandra;

import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.Pause;
import io.convoy.lab.kubernetes.KubernetesApi;
import io.convoy.lab.kubernetes.KubernetesCluster;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.ResourceKind;
import io.convoy.lab.nodes.Lab;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jboss.logging.Logger;

/** The reconciliation loop of the simulated operators in one Kubernetes cluster. */
final class OperatorLoop implements Runnable, AutoCloseable {

    private static final Logger LOG = Logger.getLogger(OperatorLoop.class);
    private static final long PAUSE_MILLIS = 500;

    private final KubernetesCluster cluster;
    private final KubernetesApi api;
    private final OperatorDeployments deployments;
    private final Map<Operator, OperatorWebhook> webhooks = new EnumMap<>(Operator.class);
    private final ClusterOperator clusters;
    private final DatacenterOperator datacenters;
    private final DatacenterRemoval removal;
    private final TaskOperator tasks;
    private final Thread thread;
    private volatile boolean closed;

    private OperatorLoop(KubernetesCluster cluster, Lab lab, Rings rings, ManagementApis pods) {
        this.cluster = cluster;
        this.api = cluster.api();
        this.deployments = new OperatorDeployments(api);
        this.clusters = new ClusterOperator(api, rings);
        this.datacenters = new DatacenterOperator(cluster, lab, rings, pods);
        this.removal = new DatacenterRemoval(cluster, lab);
        this.tasks = new TaskOperator(api);
        for (Operator operator : Operator.values()) {
            webhooks.put(operator, OperatorWebhook.of(operator, cluster));
        }
        this.thread = new Thread(this, "lab-operators-" + cluster.context());
        thread.setDaemon(true);
    }

    static OperatorLoop start(KubernetesCluster cluster, Lab lab, Rings rings, ManagementApis pods) {
        OperatorLoop loop = new OperatorLoop(cluster, lab, rings, pods);
        loop.thread.start();
        return loop;
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                lookAround();
            } catch (UncheckedIOException | KubernetesClientException e) {
                LOG.debugf(e, "The API server %s is unreachable or not ready yet", cluster.context());
            }
            Pause.millis(PAUSE_MILLIS);
        }
    }

    private void lookAround() {
        Set<Operator> running = deployments.running();
        webhooks.forEach((operator, webhook) -> webhook.keep(running.contains(operator)));
        if (running.contains(Operator.CASS)) {
            each(ResourceKind.CASSANDRA_DATACENTER, this::datacenter);
            each(ResourceKind.CASSANDRA_TASK, tasks::reconcile);
        }
        if (running.contains(Operator.K8SSANDRA)) {
            each(ResourceKind.K8SSANDRA_CLUSTER, clusters::reconcile);
        }
    }

    private void datacenter(KubernetesObject datacenter) {
        if (datacenter.isEnding()) {
            removal.reconcile(datacenter);
        } else {
            datacenters.reconcile(datacenter);
        }
    }

    private void each(ResourceKind kind, Consumer<KubernetesObject> work) {
        for (var json : api.list(kind.everywhere())) {
            KubernetesObject object = new KubernetesObject(json);
            try {
                work.accept(object);
            } catch (KubernetesClientException | LabException | DriverException e) {
                // The object was changed concurrently, or a node is not ready yet. The next pass retries.
                LOG.infof("%s %s/%s: %s", kind.plural(), cluster.context(), object.name(), e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
            webhooks.values().forEach(OperatorWebhook::close);
        } catch (InterruptedException e) {
            throw Pause.interrupted(e);
        }
    }
}

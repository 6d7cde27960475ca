package io.convoy.lab.k8ssandra;

import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.kubernetes.KubernetesObject;
import io.convoy.lab.kubernetes.LabKubernetesClient;
import io.convoy.lab.kubernetes.LabKubernetesCluster;
import io.convoy.lab.kubernetes.LabResourceKind;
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

    private final LabKubernetesCluster cluster;
    private final LabKubernetesClient api;
    private final OperatorDeployments deployments;
    private final Map<SimulatedOperator, OperatorWebhook> webhooks = new EnumMap<>(SimulatedOperator.class);
    private final K8ssandraClusterReconciler clusterReconciler;
    private final CassandraDatacenterReconciler datacenterReconciler;
    private final DatacenterRemoval removal;
    private final CassandraTaskReconciler taskReconciler;
    private final Thread thread;
    private volatile boolean closed;

    private OperatorLoop(
            LabKubernetesCluster cluster,
            Lab lab,
            RingAdminSessions ringSessions,
            ManagementApiServers managementApis) {
        this.cluster = cluster;
        this.api = cluster.api();
        this.deployments = new OperatorDeployments(api);
        this.clusterReconciler = new K8ssandraClusterReconciler(api, ringSessions);
        this.datacenterReconciler = new CassandraDatacenterReconciler(cluster, lab, ringSessions, managementApis);
        this.removal = new DatacenterRemoval(cluster, lab);
        this.taskReconciler = new CassandraTaskReconciler(api);
        for (SimulatedOperator operator : SimulatedOperator.values()) {
            webhooks.put(operator, OperatorWebhook.of(operator, cluster));
        }
        this.thread = new Thread(this, "lab-operators-" + cluster.context());
        thread.setDaemon(true);
    }

    static OperatorLoop start(
            LabKubernetesCluster cluster,
            Lab lab,
            RingAdminSessions ringSessions,
            ManagementApiServers managementApis) {
        OperatorLoop loop = new OperatorLoop(cluster, lab, ringSessions, managementApis);
        loop.thread.start();
        return loop;
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                reconcileAll();
            } catch (UncheckedIOException | KubernetesClientException e) {
                LOG.debugf(e, "The API server %s is unreachable or not ready yet", cluster.context());
            }
            LabWaits.sleepMillis(PAUSE_MILLIS);
        }
    }

    private void reconcileAll() {
        Set<SimulatedOperator> running = deployments.refreshRunningOperators();
        webhooks.forEach((operator, webhook) -> webhook.setRunning(running.contains(operator)));
        if (running.contains(SimulatedOperator.CASS)) {
            reconcileEach(LabResourceKind.CASSANDRA_DATACENTER, this::reconcileDatacenter);
            reconcileEach(LabResourceKind.CASSANDRA_TASK, taskReconciler::reconcile);
        }
        if (running.contains(SimulatedOperator.K8SSANDRA)) {
            reconcileEach(LabResourceKind.K8SSANDRA_CLUSTER, clusterReconciler::reconcile);
        }
    }

    private void reconcileDatacenter(KubernetesObject datacenter) {
        if (datacenter.isBeingDeleted()) {
            removal.reconcile(datacenter);
        } else {
            datacenterReconciler.reconcile(datacenter);
        }
    }

    private void reconcileEach(LabResourceKind kind, Consumer<KubernetesObject> reconciler) {
        for (var json : api.list(kind.collectionPath())) {
            KubernetesObject object = new KubernetesObject(json);
            try {
                reconciler.accept(object);
            } catch (KubernetesClientException | LabException | DriverException e) {
                // Reconciling fails if the object was changed concurrently or a node is not ready yet. The next pass
                // retries.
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
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }
}

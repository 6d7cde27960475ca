package io.convoy.plan.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Steps that move a K8ssandra cluster from one Kubernetes cluster to another. The old one is that of the inventory's {@code access},
 * the new one that of its target's.
 */
public sealed interface KubernetesStep extends Step {

    /** Both Kubernetes clusters answer, let Convoy do what the plan needs, and nothing on them stands in its way. */
    record CheckKubernetes() implements KubernetesStep {}

    /**
     * Whether the volumes of these CassandraDatacenters of the old cluster survive the deletion of the resources.
     *
     * @param datacenters names of the resources
     */
    record KeepVolumes(List<String> datacenters, boolean kept) implements KubernetesStep {
        public KeepVolumes {
            datacenters = List.copyOf(datacenters);
        }
    }

    /**
     * None of these operators runs, so that none puts back what the plan changes. How many replicas each had is on record until they
     * have them again.
     */
    record PauseOperators(List<Operator> operators) implements KubernetesStep {
        public PauseOperators {
            operators = List.copyOf(operators);
        }
    }

    /** These operators run as before, unless another run still needs them paused. */
    record ResumeOperators(List<Operator> operators) implements KubernetesStep {
        public ResumeOperators {
            operators = List.copyOf(operators);
        }
    }

    /** A Deployment on the old Kubernetes cluster. */
    record Operator(String namespace, String deployment) {
        @Override
        public String toString() {
            return namespace + "/" + deployment;
        }
    }

    /**
     * These secrets are in the new namespace. What somebody else has put there stays as it is, but the superuser's has to be the same
     * as on the old side: both sides share one table of roles.
     */
    record CopySecrets(String superuser, List<String> others) implements KubernetesStep {
        public CopySecrets {
            others = List.copyOf(others);
        }

        /** The superuser's first. */
        public List<String> all() {
            return Stream.concat(Stream.of(superuser), others.stream()).toList();
        }
    }

    /** Of these secrets those that Convoy has copied are gone from the new namespace. */
    record DeleteSecrets(List<String> secrets) implements KubernetesStep {
        public DeleteSecrets {
            secrets = List.copyOf(secrets);
        }
    }

    /**
     * The new K8ssandraCluster is as the manifest has it, and its operator says that it is ready.
     *
     * @param manifest the whole resource
     * @param changes how its {@code spec} differs from the old one's, one line each
     */
    record ApplyCluster(Map<String, Object> manifest, List<String> changes) implements KubernetesStep {
        public ApplyCluster {
            manifest = sorted(manifest);
            changes = List.copyOf(changes);
        }
    }

    /** The new K8ssandraCluster is gone, with its nodes and their volumes; they may still be listed in the ring. */
    record DeleteCluster(String name) implements KubernetesStep {}

    /**
     * The new K8ssandraCluster counts none of the old datacenters any more: its operator would give them back their replicas of
     * Cassandra's own keyspaces.
     */
    record DetachCluster(String name) implements KubernetesStep {}

    /**
     * The old K8ssandraCluster is marked for deletion and its nodes have stopped, after all of them have left the ring.
     *
     * @param nodes all nodes of the cluster by datacenter, as Cassandra calls it
     */
    record RetireCluster(String name, String version, Map<String, List<PlannedNode>> nodes) implements KubernetesStep {
        public RetireCluster {
            nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
        }
    }

    /** Nothing of the old K8ssandraCluster is left: neither the resource nor volumes. */
    record ClearCluster(String name, List<String> datacenters) implements KubernetesStep {
        public ClearCluster {
            datacenters = List.copyOf(datacenters);
        }
    }

    /**
     * Every pod of a new datacenter has finished a plain rebuild that was begun through its Management API.
     *
     * @param datacenter as Cassandra calls it, like the source
     */
    record RebuildPods(String datacenter, String source) implements KubernetesStep {}

    /** k8ssandra-operator has no order to rebuild this new datacenter, and no task of an earlier order is left. */
    record ClearRebuildTask(String datacenter) implements KubernetesStep {}

    /**
     * k8ssandra-operator has rebuilt a new datacenter from another new one, and its task has succeeded on every pod.
     *
     * @param replicas of every keyspace of users in that datacenter; 0 where it has none there
     */
    record RebuildByOperator(String datacenter, String source, Map<String, Integer> replicas)
            implements KubernetesStep {

        public RebuildByOperator {
            replicas = Collections.unmodifiableMap(new TreeMap<>(replicas));
        }
    }

    /** Medusa has made a backup of a new datacenter, and has found it in its storage. */
    record BackUpDatacenter(String datacenter) implements KubernetesStep {}

    /** The Reaper of the new K8ssandraCluster runs. */
    record AwaitReaper() implements KubernetesStep {}

    /** Every new pod was asked for its metrics; the evidence names those that gave none. */
    record ScrapeMetrics() implements KubernetesStep {}

    /** The evidence says of each of these whether it is left on the old side. */
    record ReportReleases(List<Release> releases) implements KubernetesStep {

        public ReportReleases {
            releases = List.copyOf(releases);
        }
    }

    /** A release of Helm on the old Kubernetes cluster. */
    record Release(String namespace, String name) {

        @Override
        public String toString() {
            return namespace + "/" + name;
        }
    }

    /** Equal manifests have equal texts, in whatever order somebody has written them. */
    private static Map<String, Object> sorted(Map<String, Object> tree) {
        Map<String, Object> sorted = new TreeMap<>();
        tree.forEach((key, value) -> sorted.put(key, sortedValue(value)));
        return Collections.unmodifiableMap(sorted);
    }

    private static Object sortedValue(Object value) {
        if (value instanceof Map<?, ?> map) {
            Map<String, Object> inner = new TreeMap<>();
            map.forEach((key, each) -> inner.put(String.valueOf(key), each));
            return sorted(inner);
        }
        return value instanceof List<?> list
                ? list.stream().map(KubernetesStep::sortedValue).toList()
                : value;
    }
}

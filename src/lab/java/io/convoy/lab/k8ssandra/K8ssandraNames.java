package io.convoy.lab.k8ssandra;

/** The finalizer, label and annotation names that k8ssandra-operator and cass-operator use. */
final class K8ssandraNames {

    static final String CLUSTER_FINALIZER = "k8ssandracluster.k8ssandra.io/finalizer";
    static final String DATACENTER_FINALIZER = "finalizer.cassandra.datastax.com";

    static final String CLUSTER_LABEL = "k8ssandra.io/cluster-name";
    static final String CLUSTER_NAMESPACE_LABEL = "k8ssandra.io/cluster-namespace";
    static final String RESOURCE_HASH = "k8ssandra.io/resource-hash";
    static final String REBUILD_DATACENTER = "k8ssandra.io/rebuild-dc";
    static final String REBUILD_SOURCE = "k8ssandra.io/rebuild-src-dc";
    static final String DATACENTER_REPLICATION = "k8ssandra.io/dc-replication";
    static final String REBUILD_NODES = "k8ssandra.io/rebuild-nodes";

    static final String POD_CLUSTER = "cassandra.datastax.com/cluster";
    static final String POD_DATACENTER = "cassandra.datastax.com/datacenter";
    static final String POD_RACK = "cassandra.datastax.com/rack";
    static final String POD_STATE = "cassandra.datastax.com/node-state";
    static final String DECOMMISSION_ON_DELETE = "cassandra.datastax.com/decommission-on-delete";
    static final String SKIP_USER_CREATION = "cassandra.datastax.com/skip-user-creation";
    static final String DELETE_VOLUMES = "cassandra.datastax.com/delete-pvc";

    private K8ssandraNames() {}

    /** Reduces a Cassandra name to the characters that Kubernetes accepts, as the operators do. */
    static String toKubernetesName(String name) {
        return name.toLowerCase(java.util.Locale.ROOT)
                .replaceAll("[^a-z0-9-]", "")
                .replaceAll("^-+|-+$", "");
    }
}

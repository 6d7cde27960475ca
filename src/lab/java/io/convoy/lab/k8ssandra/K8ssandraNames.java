package io.convoy.lab.k8ssandra;

import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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
    static final String POD_SEED = "cassandra.datastax.com/seed-node";
    static final String NAME_LABEL = "app.kubernetes.io/name";
    static final String CREATED_BY_LABEL = "app.kubernetes.io/created-by";

    static final String DECOMMISSION_ON_DELETE = "cassandra.datastax.com/decommission-on-delete";
    static final String SKIP_USER_CREATION = "cassandra.datastax.com/skip-user-creation";
    static final String DELETE_VOLUMES = "cassandra.datastax.com/delete-pvc";

    private static final Pattern DNS_LABEL = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");

    private K8ssandraNames() {}

    /** Reduces a Cassandra name to a DNS label, as the operators do. */
    static String toKubernetesName(String name) {
        return DNS_LABEL
                .matcher(name.toLowerCase(Locale.ROOT).replace('_', '-'))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining());
    }
}

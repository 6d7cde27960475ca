package io.convoy.engine.k8ssandra.model;

import java.util.stream.Stream;

/** The kinds of resources that Convoy reads or changes. */
public enum ResourceKind {
    K8SSANDRA_CLUSTER("k8ssandra.io", "v1alpha1", "K8ssandraCluster", "k8ssandraclusters"),
    CASSANDRA_DATACENTER("cassandra.datastax.com", "v1beta1", "CassandraDatacenter", "cassandradatacenters"),
    CASSANDRA_TASK("control.k8ssandra.io", "v1alpha1", "CassandraTask", "cassandratasks"),
    MEDUSA_BACKUP_JOB("medusa.k8ssandra.io", "v1alpha1", "MedusaBackupJob", "medusabackupjobs"),
    MEDUSA_BACKUP("medusa.k8ssandra.io", "v1alpha1", "MedusaBackup", "medusabackups"),
    MEDUSA_BACKUP_SCHEDULE("medusa.k8ssandra.io", "v1alpha1", "MedusaBackupSchedule", "medusabackupschedules"),
    MEDUSA_CONFIGURATION("medusa.k8ssandra.io", "v1alpha1", "MedusaConfiguration", "medusaconfigurations"),
    REAPER("reaper.k8ssandra.io", "v1alpha1", "Reaper", "reapers"),
    /** Strimzi's Kafka resource in API version v1, since Strimzi 0.49. */
    KAFKA("kafka.strimzi.io", "v1", "Kafka", "kafkas"),
    KAFKA_NODE_POOL("kafka.strimzi.io", "v1", "KafkaNodePool", "kafkanodepools"),
    /** Strimzi's Kafka resource in API version v1beta2, until Strimzi 0.51. */
    OLD_KAFKA("kafka.strimzi.io", "v1beta2", "Kafka", "kafkas"),
    OLD_KAFKA_NODE_POOL("kafka.strimzi.io", "v1beta2", "KafkaNodePool", "kafkanodepools"),
    DEPLOYMENT("apps", "v1", "Deployment", "deployments"),
    STATEFUL_SET("apps", "v1", "StatefulSet", "statefulsets"),
    PORT_FORWARD("", "v1", "PodPortForwardOptions", "pods/portforward"),
    POD("", "v1", "Pod", "pods"),
    SECRET("", "v1", "Secret", "secrets"),
    CONFIG_MAP("", "v1", "ConfigMap", "configmaps"),
    SERVICE_ACCOUNT("", "v1", "ServiceAccount", "serviceaccounts"),
    VOLUME_CLAIM("", "v1", "PersistentVolumeClaim", "persistentvolumeclaims"),
    EVENT("", "v1", "Event", "events"),
    RESOURCE_QUOTA("", "v1", "ResourceQuota", "resourcequotas"),
    NAMESPACE("", "v1", "Namespace", "namespaces"),
    NODE("", "v1", "Node", "nodes"),
    STORAGE_CLASS("storage.k8s.io", "v1", "StorageClass", "storageclasses");

    private final String group;
    private final String version;
    private final String kindName;
    private final String plural;

    ResourceKind(String group, String version, String kindName, String plural) {
        this.group = group;
        this.version = version;
        this.kindName = kindName;
        this.plural = plural;
    }

    /** Returns the kind with this value in its {@code kind} field. */
    public static ResourceKind named(String kindName) {
        return Stream.of(values())
                .filter(kind -> kind.kindName.equals(kindName))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("Convoy knows no Kubernetes kind " + kindName));
    }

    public String group() {
        return group;
    }

    public String version() {
        return version;
    }

    /** Returns the value of a resource's {@code kind} field. */
    public String kindName() {
        return kindName;
    }

    /** Returns the plural name that {@code kubectl} and RBAC roles use. */
    public String plural() {
        return plural;
    }

    /** Returns the value of a resource's {@code apiVersion} field. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    public boolean isNamespaced() {
        return this != STORAGE_CLASS && this != NODE && this != NAMESPACE;
    }
}

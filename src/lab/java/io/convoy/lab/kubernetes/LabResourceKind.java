package io.convoy.lab.kubernetes;

/**
 * Builds the API paths for one kind of Kubernetes resource.
 *
 * @param group the path of the API group and version, for example {@code apis/apps/v1}
 * @param plural the plural resource name, for example {@code deployments}
 */
public record LabResourceKind(String group, String plural) {

    public static final LabResourceKind NAMESPACE = core("namespaces");
    public static final LabResourceKind NODE = core("nodes");
    public static final LabResourceKind POD = core("pods");
    public static final LabResourceKind SECRET = core("secrets");
    public static final LabResourceKind VOLUME_CLAIM = core("persistentvolumeclaims");
    public static final LabResourceKind CONFIG_MAP = core("configmaps");
    public static final LabResourceKind ENDPOINT_SLICE =
            new LabResourceKind("apis/discovery.k8s.io/v1", "endpointslices");
    public static final LabResourceKind SERVICE_ACCOUNT = core("serviceaccounts");
    public static final LabResourceKind DEPLOYMENT = new LabResourceKind("apis/apps/v1", "deployments");
    public static final LabResourceKind STATEFUL_SET = new LabResourceKind("apis/apps/v1", "statefulsets");
    public static final LabResourceKind STORAGE_CLASS = new LabResourceKind("apis/storage.k8s.io/v1", "storageclasses");
    public static final LabResourceKind ROLE_BINDING =
            new LabResourceKind("apis/rbac.authorization.k8s.io/v1", "clusterrolebindings");
    public static final LabResourceKind DEFINITION =
            new LabResourceKind("apis/apiextensions.k8s.io/v1", "customresourcedefinitions");
    public static final LabResourceKind WEBHOOK =
            new LabResourceKind("apis/admissionregistration.k8s.io/v1", "validatingwebhookconfigurations");
    public static final LabResourceKind MUTATING_WEBHOOK =
            new LabResourceKind("apis/admissionregistration.k8s.io/v1", "mutatingwebhookconfigurations");
    public static final LabResourceKind CLIENT_CONFIG =
            new LabResourceKind("apis/config.k8ssandra.io/v1beta1", "clientconfigs");
    public static final LabResourceKind K8SSANDRA_CLUSTER =
            new LabResourceKind("apis/k8ssandra.io/v1alpha1", "k8ssandraclusters");
    public static final LabResourceKind CASSANDRA_DATACENTER =
            new LabResourceKind("apis/cassandra.datastax.com/v1beta1", "cassandradatacenters");
    public static final LabResourceKind CASSANDRA_TASK =
            new LabResourceKind("apis/control.k8ssandra.io/v1alpha1", "cassandratasks");

    private static LabResourceKind core(String plural) {
        return new LabResourceKind("api/v1", plural);
    }

    /** Returns the name of the API group, which is empty for the core group. */
    String apiGroup() {
        return group.startsWith("apis/") ? group.split("/", -1)[1] : "";
    }

    String version() {
        return group.substring(group.lastIndexOf('/') + 1);
    }

    /** Returns the path of all objects of this kind, across namespaces or cluster-scoped. */
    public String collectionPath() {
        return group + "/" + plural;
    }

    public String namespacePath(String namespace) {
        return group + "/namespaces/" + namespace + "/" + plural;
    }

    /** Returns the path of one namespaced object. */
    public String objectPath(String namespace, String name) {
        return namespacePath(namespace) + "/" + name;
    }

    public String pathOf(KubernetesObject object) {
        return objectPath(object.namespace(), object.name());
    }

    /** Returns the path of one cluster-scoped object. */
    public String clusterScopedPath(String name) {
        return collectionPath() + "/" + name;
    }
}

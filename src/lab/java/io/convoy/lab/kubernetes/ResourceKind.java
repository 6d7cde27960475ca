package io.convoy.lab.kubernetes;

/**
 * Builds the API paths for one kind of Kubernetes resource.
 *
 * @param group the path of the API group and version, for example {@code apis/apps/v1}
 * @param plural the plural resource name, for example {@code deployments}
 */
public record ResourceKind(String group, String plural) {

    public static final ResourceKind NAMESPACE = core("namespaces");
    public static final ResourceKind POD = core("pods");
    public static final ResourceKind SECRET = core("secrets");
    public static final ResourceKind VOLUME_CLAIM = core("persistentvolumeclaims");
    public static final ResourceKind SERVICE_ACCOUNT = core("serviceaccounts");
    public static final ResourceKind DEPLOYMENT = new ResourceKind("apis/apps/v1", "deployments");
    public static final ResourceKind STATEFUL_SET = new ResourceKind("apis/apps/v1", "statefulsets");
    public static final ResourceKind STORAGE_CLASS = new ResourceKind("apis/storage.k8s.io/v1", "storageclasses");
    public static final ResourceKind ROLE_BINDING =
            new ResourceKind("apis/rbac.authorization.k8s.io/v1", "clusterrolebindings");
    public static final ResourceKind DEFINITION =
            new ResourceKind("apis/apiextensions.k8s.io/v1", "customresourcedefinitions");
    public static final ResourceKind WEBHOOK =
            new ResourceKind("apis/admissionregistration.k8s.io/v1", "validatingwebhookconfigurations");
    public static final ResourceKind K8SSANDRA_CLUSTER =
            new ResourceKind("apis/k8ssandra.io/v1alpha1", "k8ssandraclusters");
    public static final ResourceKind CASSANDRA_DATACENTER =
            new ResourceKind("apis/cassandra.datastax.com/v1beta1", "cassandradatacenters");
    public static final ResourceKind CASSANDRA_TASK =
            new ResourceKind("apis/control.k8ssandra.io/v1alpha1", "cassandratasks");

    private static ResourceKind core(String plural) {
        return new ResourceKind("api/v1", plural);
    }

    /** Returns the path of all objects of this kind, across namespaces or cluster-scoped. */
    public String everywhere() {
        return group + "/" + plural;
    }

    public String in(String namespace) {
        return group + "/namespaces/" + namespace + "/" + plural;
    }

    /** Returns the path of one namespaced object. */
    public String at(String namespace, String name) {
        return in(namespace) + "/" + name;
    }

    /** Returns the path of one cluster-scoped object. */
    public String named(String name) {
        return everywhere() + "/" + name;
    }
}

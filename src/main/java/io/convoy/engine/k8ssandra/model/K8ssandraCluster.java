package io.convoy.engine.k8ssandra.model;

import io.convoy.inventory.model.OperatorNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A typed view of a K8ssandraCluster resource, with the defaults that its operator applies. */
public record K8ssandraCluster(Resource resource) {

    /** The label with the cluster's name on the resources that k8ssandra-operator creates. */
    public static final String CLUSTER_LABEL = "k8ssandra.io/cluster-name";

    /** The label with the cluster's namespace on the resources that k8ssandra-operator creates. */
    public static final String NAMESPACE_LABEL = "k8ssandra.io/cluster-namespace";

    /** The annotation that names the datacenter that the operator is currently rebuilding. */
    public static final String REBUILD_ANNOTATION = "k8ssandra.io/rebuild-dc";

    public String name() {
        return resource.name();
    }

    /** Returns the cluster's name in Cassandra, which may differ from the resource's name. */
    public String cassandraName() {
        return resource.textAt("spec", "cassandra", "clusterName").orElse(name());
    }

    public List<K8ssandraDatacenter> datacenters() {
        Resource clusterSpec = resource.childAt("spec", "cassandra");
        return clusterSpec.listAt("datacenters").stream()
                .map(datacenterSpec ->
                        new K8ssandraDatacenter(datacenterSpec, clusterSpec, resource.namespace(), cassandraName()))
                .toList();
    }

    public Optional<K8ssandraDatacenter> findDatacenter(String cassandraName) {
        return datacenters().stream()
                .filter(datacenter -> datacenter.cassandraName().equals(cassandraName))
                .findFirst();
    }

    /**
     * Returns the name of the superuser's secret: the configured name, or the default derived from the cluster's name.
     */
    public String superuserSecret() {
        return findSecretName("cassandra", "superuserSecretRef", "-superuser");
    }

    /**
     * Returns the secrets with the logins of the superuser, Reaper and Medusa, which k8ssandra-operator generates
     * unless they exist. It reads them in the control plane and replicates them to the data planes.
     */
    public List<String> loginSecrets() {
        if (usesExternalSecrets()) {
            return List.of();
        }
        List<String> names = new ArrayList<>(List.of(superuserSecret()));
        if (hasOwnReaper() && isAuthenticationEnabled()) {
            names.add(findSecretName("reaper", "cassandraUserSecretRef", "-reaper"));
            // A reference with an empty name switches the login of Reaper's web interface off.
            if (!resource.hasValueAt("spec", "reaper", "uiUserSecretRef")
                    || resource.textAt("spec", "reaper", "uiUserSecretRef", "name")
                            .isPresent()) {
                names.add(findSecretName("reaper", "uiUserSecretRef", "-reaper-ui"));
            }
        }
        if (hasMedusa()) {
            names.add(findSecretName("medusa", "cassandraUserSecretRef", "-medusa"));
        }
        return names.stream().distinct().toList();
    }

    /** Returns whether the cluster needs a resource of this kind and name, in any of its namespaces. */
    public boolean refersTo(ResourceKind kind, String name) {
        if (kind == ResourceKind.MEDUSA_CONFIGURATION) {
            return medusaConfiguration().equals(Optional.of(name));
        }
        return (kind == ResourceKind.SECRET && loginSecrets().contains(name))
                || ResourceReference.listIn(resource.childAt("spec")).stream()
                        .anyMatch(reference ->
                                reference.kind() == kind && reference.name().equals(name));
    }

    /**
     * Returns a description of the conflict if one of the other K8ssandraClusters names the same CassandraDatacenter
     * resource as this one. The caller passes only clusters of this one's control plane.
     */
    public Optional<String> findSharedDatacenter(List<K8ssandraCluster> others) {
        return others.stream()
                .filter(other -> !other.name().equals(name())
                        || !other.resource().namespace().equals(resource.namespace()))
                .flatMap(other -> other.datacenters().stream()
                        .filter(datacenter -> datacenters().stream().anyMatch(datacenter::hasSameResource))
                        .map(datacenter -> "The K8ssandraCluster " + other.name()
                                + " also has a datacenter with the resource name " + datacenter.resourceName()))
                .findFirst();
    }

    /** Returns the name of the MedusaConfiguration, which the operator reads in the cluster's namespace. */
    public Optional<String> medusaConfiguration() {
        return resource.textAt("spec", "medusa", "medusaConfigurationRef", "name");
    }

    private String findSecretName(String section, String key, String defaultSuffix) {
        return resource.textAt("spec", section, key, "name")
                .orElseGet(() -> OperatorNames.toResourceName(cassandraName()) + defaultSuffix);
    }

    private boolean usesExternalSecrets() {
        return resource.textAt("spec", "secretsProvider").equals(Optional.of("external"));
    }

    /**
     * Returns whether this K8ssandraCluster exists in Kubernetes. It does not if it was converted from standalone
     * CassandraDatacenters or from machines.
     */
    public boolean existsAsResource() {
        return resource.textAt("kind")
                .map(ResourceKind.K8SSANDRA_CLUSTER.kindName()::equals)
                .orElse(true);
    }

    /** Tells the clients' owners their contact points. */
    public String describeServices() {
        return datacenters().stream()
                .map(datacenter ->
                        datacenter.cassandraName() + " at " + datacenter.serviceName() + ":" + datacenter.nativePort())
                .collect(Collectors.joining(" and ", "Within its Kubernetes cluster, clients reach ", "."));
    }

    public boolean hasMedusa() {
        return resource.hasValueAt("spec", "medusa");
    }

    /** Returns whether the cluster has its own Reaper, as opposed to none or a reference to a shared one. */
    public boolean hasOwnReaper() {
        return resource.hasValueAt("spec", "reaper")
                && resource.textAt("spec", "reaper", "reaperRef", "name").isEmpty();
    }

    public boolean isAuthenticationEnabled() {
        return !resource.textAt("spec", "auth").equals(Optional.of("false"));
    }

    /** Returns the operator's last error message; empty if there is no error. */
    public Optional<String> error() {
        return resource.textAt("status", "error").filter(text -> !text.equals("None"));
    }

    /**
     * Returns the datacenter that k8ssandra-operator is currently rebuilding, if any. The operator automatically
     * rebuilds every datacenter of a K8ssandraCluster except the first.
     */
    public Optional<String> rebuildingDatacenter() {
        return resource.findAnnotation(REBUILD_ANNOTATION);
    }
}

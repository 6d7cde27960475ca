package io.convoy.kubernetes.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** A typed view of a K8ssandraCluster resource, with the defaults that its operator applies. */
public record K8ssandraCluster(Resource resource) {

    /** The label with the cluster's name on the resources that k8ssandra-operator creates. */
    public static final String CLUSTER_LABEL = "k8ssandra.io/cluster-name";

    /** The annotation that names the datacenter that the operator is currently rebuilding. */
    public static final String REBUILD_ANNOTATION = "k8ssandra.io/rebuild-dc";

    /**
     * The keys in {@code managementApiAuth} whose value is a secret's name. All other keys that refer to a secret end
     * in {@code SecretRef}.
     */
    private static final List<String> SECRET_KEYS = List.of("clientSecretName", "serverSecretName");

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
                .map(datacenterSpec -> new K8ssandraDatacenter(datacenterSpec, clusterSpec, resource.namespace()))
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
        return resource.textAt("spec", "cassandra", "superuserSecretRef", "name")
                .orElseGet(() -> toResourceName(cassandraName()) + "-superuser");
    }

    /** Returns the names of all secrets that the resource refers to, except the superuser's. */
    public List<String> otherSecrets() {
        TreeSet<String> names = new TreeSet<>();
        collectSecretNames(resource.childAt("spec"), names);
        names.remove(superuserSecret());
        return List.copyOf(names);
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

    private static void collectSecretNames(Resource part, TreeSet<String> names) {
        part.tree().forEach((key, value) -> {
            if (key.endsWith("SecretRef")) {
                part.textAt(key, "name").or(() -> part.textAt(key)).ifPresent(names::add);
            } else if (SECRET_KEYS.contains(key)) {
                names.add(String.valueOf(value));
            } else if (value instanceof List<?>) {
                part.listAt(key).forEach(item -> collectSecretNames(item, names));
            } else {
                collectSecretNames(part.childAt(key), names);
            }
        });
    }

    /**
     * Converts a Cassandra cluster name into a valid resource name, which cannot contain capitals, spaces or
     * underscores.
     */
    public static String toResourceName(String name) {
        List<String> segments = new ArrayList<>(List.of(
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "").split("-+")));
        segments.removeIf(String::isEmpty);
        return String.join("-", segments);
    }
}

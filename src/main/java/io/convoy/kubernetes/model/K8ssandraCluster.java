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
    public static final String FILLED = "k8ssandra.io/rebuild-dc";

    /** Keys that name a secret directly, in {@code managementApiAuth}. */
    private static final List<String> SECRET_KEYS = List.of("clientSecretName", "serverSecretName");

    public String name() {
        return resource.name();
    }

    /** Returns the cluster's name in Cassandra, which may differ from the resource's name. */
    public String cassandraName() {
        return resource.text("spec", "cassandra", "clusterName").orElse(name());
    }

    public List<K8ssandraDatacenter> datacenters() {
        Resource common = resource.at("spec", "cassandra");
        return common.list("datacenters").stream()
                .map(own -> new K8ssandraDatacenter(own, common, resource.namespace()))
                .toList();
    }

    public Optional<K8ssandraDatacenter> datacenter(String cassandraName) {
        return datacenters().stream()
                .filter(datacenter -> datacenter.cassandraName().equals(cassandraName))
                .findFirst();
    }

    /**
     * Returns the name of the superuser's secret: the configured name, or the default derived from the cluster's name.
     */
    public String superuserSecret() {
        return resource.text("spec", "cassandra", "superuserSecretRef", "name")
                .orElseGet(() -> cleaned(cassandraName()) + "-superuser");
    }

    /** Returns the names of all secrets that the resource refers to, except the superuser's. */
    public List<String> otherSecrets() {
        TreeSet<String> names = new TreeSet<>();
        collect(resource.at("spec"), names);
        names.remove(superuserSecret());
        return List.copyOf(names);
    }

    public boolean hasMedusa() {
        return resource.has("spec", "medusa");
    }

    /** Returns whether the cluster has its own Reaper, as opposed to none or a reference to a shared one. */
    public boolean hasOwnReaper() {
        return resource.has("spec", "reaper")
                && resource.text("spec", "reaper", "reaperRef", "name").isEmpty();
    }

    public boolean asksForLogins() {
        return !resource.text("spec", "auth").equals(Optional.of("false"));
    }

    /** Returns the operator's last error message; empty if there is no error. */
    public Optional<String> error() {
        return resource.text("status", "error").filter(text -> !text.equals("None"));
    }

    /**
     * Returns the datacenter that the operator is rebuilding by itself, as it does for every datacenter except the
     * first.
     */
    public Optional<String> filled() {
        return resource.annotation(FILLED);
    }

    private static void collect(Resource part, TreeSet<String> names) {
        part.tree().forEach((key, value) -> {
            if (key.endsWith("SecretRef")) {
                part.text(key, "name").or(() -> part.text(key)).ifPresent(names::add);
            } else if (SECRET_KEYS.contains(key)) {
                names.add(String.valueOf(value));
            } else if (value instanceof List<?>) {
                part.list(key).forEach(item -> collect(item, names));
            } else {
                collect(part.at(key), names);
            }
        });
    }

    /**
     * Converts a Cassandra cluster name into a valid resource name, which cannot contain capitals, spaces or
     * underscores.
     */
    public static String cleaned(String name) {
        List<String> words = new ArrayList<>(List.of(
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "").split("-+")));
        words.removeIf(String::isEmpty);
        return String.join("-", words);
    }
}

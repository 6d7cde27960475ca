package io.convoy.kubernetes.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** A K8ssandraCluster as its operator reads it. */
public record K8ssandraCluster(Resource resource) {

    /** On what k8ssandra-operator makes for a cluster: the cluster's name. */
    public static final String CLUSTER_LABEL = "k8ssandra.io/cluster-name";

    /** The datacenter that the operator is filling at the moment. */
    public static final String FILLED = "k8ssandra.io/rebuild-dc";

    /** Keys that name a secret directly, in {@code managementApiAuth}. */
    private static final List<String> SECRET_KEYS = List.of("clientSecretName", "serverSecretName");

    public String name() {
        return resource.name();
    }

    /** As Cassandra itself calls the cluster. */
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

    /** Where the operator keeps the superuser's login: as somebody has named it, or after the cluster. */
    public String superuserSecret() {
        return resource.text("spec", "cassandra", "superuserSecretRef", "name")
                .orElseGet(() -> cleaned(cassandraName()) + "-superuser");
    }

    /** All secrets that the resource names, but for the superuser's. */
    public List<String> otherSecrets() {
        TreeSet<String> names = new TreeSet<>();
        collect(resource.at("spec"), names);
        names.remove(superuserSecret());
        return List.copyOf(names);
    }

    public boolean hasMedusa() {
        return resource.has("spec", "medusa");
    }

    /** Not where it refers to one that several clusters share. */
    public boolean hasOwnReaper() {
        return resource.has("spec", "reaper")
                && resource.text("spec", "reaper", "reaperRef", "name").isEmpty();
    }

    public boolean asksForLogins() {
        return !resource.text("spec", "auth").equals(Optional.of("false"));
    }

    /** The last error of its operator, in its own words; empty while all is well. */
    public Optional<String> error() {
        return resource.text("status", "error").filter(text -> !text.equals("None"));
    }

    /** The datacenter that its operator is filling in its own way: any but the first. */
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

    /** Names of Cassandra clusters may have capitals, blanks and underscores, those of resources may not. */
    public static String cleaned(String name) {
        List<String> words = new ArrayList<>(List.of(
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "").split("-+")));
        words.removeIf(String::isEmpty);
        return String.join("-", words);
    }
}

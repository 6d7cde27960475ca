package io.convoy.engine.k8ssandra.planning;

import io.convoy.common.base.Json;
import io.convoy.engine.k8ssandra.model.K8ssandraCluster;
import io.convoy.engine.k8ssandra.model.MergePatch;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.inventory.model.KubernetesAccess;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.plan.review.RingDescription;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Describes a ring on machines as the K8ssandraCluster from which the new one is derived. */
final class RingConverter {

    /**
     * The settings that the operators make themselves, and two that are wrong for pods: without bootstrapping, a later pod
     * would join empty, and no keyspace has replicas in the new datacenter for which tokens could be allocated.
     */
    private static final Pattern NOT_FOR_PODS =
            Pattern.compile("cluster_name|seeds|auto_bootstrap|allocate_tokens_for_keyspace"
                    + "|(client|server)_encryption_options\\.(key|trust)store(_password)?");

    private static final Pattern JSON_VALUE = Pattern.compile("true|false|-?(0|[1-9]\\d*)(\\.\\d+)?(E-?\\d+)?|\\[.*]");
    private static final String PARAMETERS = "parameters";

    private RingConverter() {}

    /** Converts the ring. What all datacenters share goes to the cluster's level, where a template can override it at once. */
    static K8ssandraCluster convert(RingDescription ring, KubernetesAccess target) {
        RingDescription.ReplacedDatacenter first = ring.replaced().get(0);
        Map<String, Object> shared = toCassandraYaml(first.settings());
        ring.replaced().forEach(datacenter -> shared.entrySet()
                .retainAll(toCassandraYaml(datacenter.settings()).entrySet()));
        Map<String, Object> cassandra = new TreeMap<>();
        cassandra.put("clusterName", ring.clusterName());
        cassandra.put("serverVersion", first.version());
        cassandra.put("superuserSecretRef", Map.of("name", target.cluster() + "-superuser"));
        cassandra.put("config", Map.of("cassandraYaml", shared));
        cassandra.put(
                "storageConfig",
                Map.of("cassandraDataVolumeClaimSpec", Map.of("accessModes", List.of("ReadWriteOnce"))));
        cassandra.put(
                "datacenters",
                ring.replaced().stream()
                        .map(datacenter -> toDatacenter(datacenter, shared.keySet()))
                        .toList());
        return new K8ssandraCluster(new Resource(
                Map.of("kind", "Ring", "spec", Map.of("auth", ring.requiresLogin(), "cassandra", cassandra))));
    }

    private static Map<String, Object> toDatacenter(
            RingDescription.ReplacedDatacenter datacenter, Set<String> sharedKeys) {
        Map<String, Object> spec =
                new TreeMap<>(Map.of("metadata", Map.of("name", datacenter.name()), "size", datacenter.size()));
        Map<String, Object> own = toCassandraYaml(datacenter.settings());
        own.keySet().removeAll(sharedKeys);
        if (!own.isEmpty()) {
            spec.put("config", Map.of("cassandraYaml", own));
        }
        return spec;
    }

    /** Lists the settings that the pods may need, but that a resource cannot hold. */
    static List<String> listUnconvertedSettings(RingDescription ring) {
        return ring.replaced().stream()
                .flatMap(datacenter -> datacenter.settings().entrySet().stream())
                .filter(setting -> !NOT_FOR_PODS.matcher(setting.getKey()).matches()
                        && needsProvisioner(setting.getKey(), setting.getValue()))
                .map(Map.Entry::getKey)
                .distinct()
                .sorted()
                .toList();
    }

    /** Only a provisioner fills in secrets and addresses, and writes files beside {@code cassandra.yaml}. */
    private static boolean needsProvisioner(String key, String value) {
        return value.contains("${") || key.startsWith(Provisioning.RACK_FILE_PREFIX) || key.endsWith("keystore");
    }

    private static Map<String, Object> toCassandraYaml(Map<String, String> settings) {
        Map<String, Object> yaml = new TreeMap<>();
        for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
            String key = setting.getKey();
            if (!NOT_FOR_PODS.matcher(key).matches() && !needsProvisioner(key, setting.getValue())) {
                String parameterPrefix = key + "." + PARAMETERS + ".";
                boolean isClassWithParameters =
                        settings.keySet().stream().anyMatch(other -> other.startsWith(parameterPrefix));
                yaml = MergePatch.apply(
                        yaml, nest(isClassWithParameters ? key + ".class_name" : key, setting.getValue()));
            }
        }
        return yaml;
    }

    /** A plug-in's parameters are always text, and their names may contain dots. */
    private static Map<String, Object> nest(String key, String value) {
        String[] path = key.split("\\.", 2);
        if (path.length == 2) {
            return Map.of(path[0], path[0].equals(PARAMETERS) ? Map.of(path[1], value) : nest(path[1], value));
        }
        boolean isJson = JSON_VALUE.matcher(value).matches()
                && !Json.parseOrMissing(value).isMissingNode();
        return Map.of(key, isJson ? Json.read(Json.MAPPER, value, Object.class, key) : value);
    }
}

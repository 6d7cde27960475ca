package io.convoy.engine.k8ssandra.model;

import io.convoy.inventory.model.KubernetesAccess;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Builds the K8ssandraCluster manifest for the new Kubernetes cluster.
 *
 * <ol>
 * <li>It copies the old specification, so that the old and the new nodes match in version, configuration, storage,
 * encryption, Medusa and Reaper.
 * <li>It replaces the datacenters with the inventory's new ones ({@link DatacenterSpecBuilder}).
 * <li>It lists the old datacenters as external datacenters and some of their nodes as seeds, so that the new nodes join
 * the existing ring.
 * <li>It applies the user's template last, which overrides everything else.
 * </ol>
 *
 * @param sourceCluster the existing K8ssandraCluster, or one that was converted from the old nodes
 * @param location the namespace and name of the new resource
 */
public record ClusterManifestBuilder(
        K8ssandraCluster sourceCluster, List<DatacenterSpecBuilder> datacenters, KubernetesAccess location) {

    private static final String RESET_PROGRESS_OPTION = "-Dcassandra.reset_bootstrap_progress=";
    private static final List<String> METADATA_SECTIONS = List.of("labels", "annotations");

    /** The annotations in which Convoy, kubectl and k8ssandra-operator record the state of one particular resource. */
    private static final Pattern STATE_ANNOTATION = Pattern.compile(
            "convoy\\.io/.*|kubectl\\.kubernetes\\.io/last-applied-configuration"
                    + "|k8ssandra\\.io/(initial-system-replication|dc-replication|rebuild-dc|rebuild-src-dc|resource-hash)");

    public ClusterManifestBuilder {
        datacenters = List.copyOf(datacenters);
    }

    /**
     * Builds the complete manifest.
     *
     * @param externalDatacenters the Cassandra names of the existing datacenters
     * @param seeds the addresses of some of their nodes
     * @param template a partial K8ssandraCluster that is merged into the result
     */
    public Resource buildManifest(List<String> externalDatacenters, List<String> seeds, Resource template) {
        Map<String, Object> cassandra = new LinkedHashMap<>(
                sourceCluster.resource().childAt("spec", "cassandra").tree());
        if (!sourceCluster.cassandraName().equals(location.cluster()) || cassandra.containsKey("clusterName")) {
            cassandra.put("clusterName", sourceCluster.cassandraName());
        }
        cassandra.put("superuserSecretRef", Map.of("name", sourceCluster.superuserSecret()));
        cassandra.put("additionalSeeds", seeds);
        cassandra.put(
                "datacenters",
                datacenters.stream()
                        .map(datacenter -> MergePatch.apply(
                                datacenter.buildSpec(location),
                                findDatacenterTemplate(
                                        template, datacenter.planned().name())))
                        .toList());
        // Remove the rebuild.sourceDc inherited from the old specification. It names an old datacenter, for which the
        // new k8ssandra-operator would wait.
        if (cassandra.get("rebuild") instanceof Map<?, ?> rebuild) {
            cassandra.put("rebuild", MergePatch.apply(rebuild, Collections.singletonMap("sourceDc", null)));
        }
        Map<String, Object> spec =
                new LinkedHashMap<>(sourceCluster.resource().childAt("spec").tree());
        spec.put("externalDatacenters", externalDatacenters);
        spec.put("cassandra", cassandra);
        Resource manifest = toManifest(
                location.cluster(),
                location.namespace(),
                template,
                new Resource(MergePatch.apply(Map.of("spec", spec), extractSpec(template))).childAt("spec"));
        return location.standardRebuild() ? withResumableRebuild(manifest) : manifest;
    }

    /** Returns a K8ssandraCluster with the labels and annotations of {@code labelled}, except those that record state. */
    public static Resource toManifest(String name, String namespace, Resource labelled, Resource spec) {
        Map<String, Object> metadata = new TreeMap<>(Map.of("name", name, "namespace", namespace));
        for (String section : METADATA_SECTIONS) {
            Map<String, Object> entries =
                    new TreeMap<>(labelled.childAt("metadata", section).tree());
            entries.keySet().removeIf(STATE_ANNOTATION.asMatchPredicate());
            if (!entries.isEmpty()) {
                metadata.put(section, entries);
            }
        }
        return new Resource(new TreeMap<>(Map.of(
                "apiVersion",
                ResourceKind.K8SSANDRA_CLUSTER.apiVersion(),
                "kind",
                ResourceKind.K8SSANDRA_CLUSTER.kindName(),
                "metadata",
                metadata,
                "spec",
                spec.tree())));
    }

    public static boolean hasLabelsOrAnnotations(Resource manifest) {
        return METADATA_SECTIONS.stream().anyMatch(section -> manifest.hasValueAt("metadata", section));
    }

    /**
     * Adds {@code reset_bootstrap_progress=false} to every datacenter that does not set it. Without it, Cassandra 5.0
     * aborts the rebuild of a node that has streamed anything before, so no retry could succeed.
     */
    private static Resource withResumableRebuild(Resource manifest) {
        List<Map<String, Object>> datacenterSpecs = new K8ssandraCluster(manifest)
                .datacenters().stream()
                        .map(ClusterManifestBuilder::addResumeOption)
                        .toList();
        return new Resource(MergePatch.apply(
                manifest.tree(), Map.of("spec", Map.of("cassandra", Map.of("datacenters", datacenterSpecs)))));
    }

    private static Map<String, Object> addResumeOption(K8ssandraDatacenter datacenter) {
        String[] path = {"config", "jvmOptions", "additionalOptions"};
        Resource optionSource =
                datacenter.datacenterSpec().hasValueAt(path) ? datacenter.datacenterSpec() : datacenter.clusterSpec();
        List<String> options = new ArrayList<>(optionSource.textsAt(path));
        if (options.stream().noneMatch(option -> option.startsWith(RESET_PROGRESS_OPTION))) {
            options.add(RESET_PROGRESS_OPTION + false);
        }
        return MergePatch.apply(
                datacenter.datacenterSpec().tree(),
                Map.of("config", Map.of("jvmOptions", Map.of("additionalOptions", options))));
    }

    /** Returns the template's {@code spec} including its null values, which remove settings of the old cluster. */
    private static Map<String, Object> extractSpec(Resource template) {
        Object spec = template.tree().get("spec");
        if (spec instanceof Map<?, ?> specMap
                && specMap.get("cassandra") instanceof Map<?, ?> cassandra
                && cassandra.get("datacenters") instanceof Map) {
            Map<Object, Object> cassandraWithoutDatacenters = new LinkedHashMap<>(cassandra);
            cassandraWithoutDatacenters.remove("datacenters");
            Map<Object, Object> remainingSpec = new LinkedHashMap<>(specMap);
            remainingSpec.put("cassandra", cassandraWithoutDatacenters);
            return Map.of("spec", remainingSpec);
        }
        return spec == null ? Map.of() : Map.of("spec", spec);
    }

    /**
     * Returns the template's overrides for one datacenter. The template can have these only if it writes
     * {@code datacenters} as a mapping by name instead of a list.
     */
    private static Map<?, ?> findDatacenterTemplate(Resource template, String datacenter) {
        return template.valueAt("spec", "cassandra", "datacenters", datacenter).orElse(Map.of())
                        instanceof Map<?, ?> changes
                ? changes
                : Map.of();
    }

    /**
     * Normalises a manifest before it is hashed into a plan's digest. The result has at most three seeds, and the
     * {@code skip-user-creation} annotation on every datacenter. Earlier Convoy releases built manifests that way, so
     * plans that were approved under them keep their digest and stay valid.
     */
    public static Resource toDigestForm(Resource manifest) {
        Resource cassandra = manifest.childAt("spec", "cassandra");
        return new Resource(MergePatch.apply(
                manifest.tree(),
                Map.of(
                        "spec",
                        Map.of(
                                "cassandra",
                                Map.of(
                                        "additionalSeeds",
                                                cassandra.textsAt("additionalSeeds").stream()
                                                        .limit(3)
                                                        .toList(),
                                        "datacenters",
                                                cassandra.listAt("datacenters").stream()
                                                        .map(DatacenterSpecBuilder::withoutUserCreation)
                                                        .toList())))));
    }

    /** Returns a manifest or a template with other seeds. */
    public static Resource withSeeds(Resource manifest, List<String> seeds) {
        return new Resource(MergePatch.apply(
                manifest.tree(), Map.of("spec", Map.of("cassandra", Map.of("additionalSeeds", seeds)))));
    }
}

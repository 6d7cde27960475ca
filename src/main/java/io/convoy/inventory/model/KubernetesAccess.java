package io.convoy.inventory.model;

import io.convoy.common.base.SecretReference;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The location of the custom resource that describes a cluster on Kubernetes.
 *
 * @param kubeconfig the reference to the kubeconfig file; empty if Convoy runs in that Kubernetes cluster itself
 * @param context the kubeconfig context; if empty, the file's current context is used
 * @param namespace the resource's namespace
 * @param cluster the resource's name
 * @param template the reference to a file with settings for a new resource beyond those that Convoy generates, such as
 *     its storage class
 * @param standardRebuild whether new nodes choose their own streaming sources, as with {@code nodetool rebuild}
 * @param contexts maps k8ssandra-operator's name ({@code k8sContext}) for each Kubernetes cluster that runs datacenters
 *     to that cluster's context in the kubeconfig
 * @param datacenters where individual datacenters run and on what storage, keyed by their names in Cassandra
 */
public record KubernetesAccess(
        Optional<SecretReference> kubeconfig,
        Optional<String> context,
        String namespace,
        String cluster,
        Optional<SecretReference> template,
        boolean standardRebuild,
        Map<String, String> contexts,
        Map<String, DatacenterPlacement> datacenters) {

    private static final Pattern DNS_LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern CONTEXT_NAME = Pattern.compile("[^\\p{Cntrl}]{1,253}");

    public KubernetesAccess {
        kubeconfig.ifPresent(KubernetesAccess::requireFileReference);
        template.ifPresent(KubernetesAccess::requireFileReference);
        context.ifPresent(KubernetesAccess::requireValidContext);
        requireDnsLabel(namespace);
        requireDnsLabel(cluster);
        if (kubeconfig.isEmpty() && context.isPresent()) {
            throw new IllegalArgumentException("'context' needs a kubeconfig: add 'kubeconfig', or remove 'context'");
        }
        contexts.keySet().forEach(KubernetesAccess::requireValidContext);
        contexts.values().forEach(KubernetesAccess::requireValidContext);
        if (kubeconfig.isEmpty() && !contexts.isEmpty()) {
            throw new IllegalArgumentException("'contexts' needs a kubeconfig: add 'kubeconfig', or remove 'contexts'");
        }
        contexts = Collections.unmodifiableMap(new TreeMap<>(contexts));
        datacenters = Collections.unmodifiableMap(new TreeMap<>(datacenters));
    }

    /** Returns these settings with another context of the same kubeconfig. */
    public KubernetesAccess withContext(String otherContext) {
        return new KubernetesAccess(
                kubeconfig,
                Optional.of(otherContext),
                namespace,
                cluster,
                template,
                standardRebuild,
                contexts,
                datacenters);
    }

    public DatacenterPlacement placementOf(String datacenter) {
        return datacenters.getOrDefault(datacenter, DatacenterPlacement.DEFAULT);
    }

    /**
     * Returns the secret reference if it has the form {@code file:/path}, and rejects it otherwise. The settings that
     * are needed to reach Kubernetes cannot themselves be read from a Kubernetes secret.
     */
    public static SecretReference requireFileReference(SecretReference reference) {
        if (!reference.value().startsWith("file:")) {
            throw new IllegalArgumentException("This must be a file reference: write file:/path");
        }
        return reference;
    }

    /**
     * Validates the name of a kubeconfig context. The check is lenient, because cloud providers use names such as
     * {@code arn:aws:eks:us-east-1:123:cluster/old}.
     */
    public static String requireValidContext(String text) {
        if (!CONTEXT_NAME.matcher(text).matches()) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not a context of a kubeconfig");
        }
        return text;
    }

    /** Validates a name by the rules for Kubernetes namespaces and K8ssandra clusters. */
    public static String requireDnsLabel(String text) {
        if (!DNS_LABEL.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is not a name in Kubernetes: use a-z, 0-9 and '-' inside");
        }
        return text;
    }

    /**
     * Returns whether this resource and the other one are reached with the same kubeconfig and context, and are in the
     * same namespace.
     */
    public boolean hasSameNamespaceAndContext(KubernetesAccess other) {
        return kubeconfig.equals(other.kubeconfig)
                && context.equals(other.context)
                && namespace.equals(other.namespace);
    }

    @Override
    public String toString() {
        return namespace + "/" + cluster
                + context.map(name -> " of context " + name).orElse(" here");
    }
}

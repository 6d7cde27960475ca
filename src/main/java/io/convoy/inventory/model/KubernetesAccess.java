package io.convoy.inventory.model;

import io.convoy.base.SecretReference;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where an operator's resource stands that describes a cluster on Kubernetes.
 *
 * @param kubeconfig the file that says how Kubernetes is reached; absent where Convoy itself runs there
 * @param context of that file; the file's own choice where absent
 * @param namespace of the resource
 * @param cluster the resource's name
 * @param template a file with what a new resource shall have besides what Convoy generates, such as its storage class
 * @param standardRebuild whether new nodes choose their sources themselves, as {@code nodetool rebuild} has them do
 */
public record KubernetesAccess(
        Optional<SecretReference> kubeconfig,
        Optional<String> context,
        String namespace,
        String cluster,
        Optional<SecretReference> template,
        boolean standardRebuild) {

    private static final Pattern LABEL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");
    private static final Pattern CONTEXT = Pattern.compile("[^\\p{Cntrl}]{1,253}");

    public KubernetesAccess {
        kubeconfig.ifPresent(KubernetesAccess::file);
        template.ifPresent(KubernetesAccess::file);
        context.ifPresent(KubernetesAccess::context);
        label(namespace);
        label(cluster);
        if (kubeconfig.isEmpty() && context.isPresent()) {
            throw new IllegalArgumentException("A context is one of a kubeconfig: add 'kubeconfig', or remove it");
        }
    }

    /** A reference to a file; Kubernetes' own secrets cannot tell how Kubernetes is reached. */
    public static SecretReference file(SecretReference reference) {
        if (!reference.value().startsWith("file:")) {
            throw new IllegalArgumentException("This is a file: write file:/path");
        }
        return reference;
    }

    /** Cloud providers name contexts in ways of their own, as in {@code arn:aws:eks:us-east-1:123:cluster/old}. */
    public static String context(String text) {
        if (!CONTEXT.matcher(text).matches()) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not a context of a kubeconfig");
        }
        return text;
    }

    /** A name that Kubernetes allows for namespaces, and K8ssandra for clusters. */
    public static String label(String text) {
        if (!LABEL.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    Quoted.of(text) + " is not a name in Kubernetes: use a-z, 0-9 and '-' inside");
        }
        return text;
    }

    /** The same Kubernetes cluster and namespace, reached in the same way. */
    public boolean isSamePlace(KubernetesAccess other) {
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

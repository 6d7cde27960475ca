package io.convoy.lab.kubernetes;

import java.util.Map;

/** Writes the text of kubeconfig files for the lab's API servers. */
final class Kubeconfigs {

    private Kubeconfigs() {}

    static String format(String currentContext, Map<String, LabKubernetesCluster> clustersByContext, String token) {
        StringBuilder clusters = new StringBuilder();
        StringBuilder contexts = new StringBuilder();
        clustersByContext.forEach((context, cluster) -> {
            clusters.append("- {name: %s, cluster: {server: \"%s\", certificate-authority-data: %s}}\n"
                    .formatted(context, cluster.url(), cluster.encodeCertificate()));
            contexts.append("- {name: %1$s, context: {cluster: %1$s, user: convoy}}\n".formatted(context));
        });
        return """
                apiVersion: v1
                kind: Config
                current-context: %s
                users:
                - {name: convoy, user: {token: "%s"}}
                clusters:
                %scontexts:
                %s""".formatted(currentContext, token, clusters, contexts);
    }
}

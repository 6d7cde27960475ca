package io.convoy.kubernetes.client;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.KubernetesAccess;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Caches one client for each kubeconfig and context, and replaces it when the file has changed. */
@Singleton
final class LiveClusters implements KubernetesClusters {

    private static final int PATIENCE_MILLIS = 5_000;
    private static final int RETRIES = 1;
    private static final String HERE = "where Convoy runs";

    private final Map<Door, Open> clients = new ConcurrentHashMap<>();

    private record Door(Optional<SecretReference> kubeconfig, Optional<String> context) {}

    /**
     * A cached client.
     *
     * @param lastModified the modification time of its kubeconfig; a change, such as a new token, requires a new client
     */
    private record Open(long changed, LiveKubernetes client) {}

    @Override
    public KubernetesApi to(KubernetesAccess access) {
        Door door = new Door(access.kubeconfig(), access.context());
        long changed = access.kubeconfig()
                .map(LiveClusters::file)
                .map(File::lastModified)
                .orElse(0L);
        return clients.compute(door, (key, known) -> {
                    if (known != null && known.changed() == changed) {
                        return known;
                    }
                    if (known != null) {
                        known.client().close();
                    }
                    return new Open(changed, open(access));
                })
                .client();
    }

    private static LiveKubernetes open(KubernetesAccess access) {
        String called = access.context().map(context -> "context " + context).orElse(HERE);
        try {
            Config config = new ConfigBuilder(configured(access))
                    .withConnectionTimeout(PATIENCE_MILLIS)
                    .withRequestTimeout(PATIENCE_MILLIS)
                    .withRequestRetryBackoffLimit(RETRIES)
                    // Over HTTP/2, an API server that rejects a login closes the connection before it has sent the
                    // reason.
                    .withHttp2Disable(true)
                    .build();
            return new LiveKubernetes(
                    called, new KubernetesClientBuilder().withConfig(config).build());
        } catch (KubernetesClientException e) {
            throw new KubernetesTrouble(
                    "Kubernetes (" + called + ") cannot be reached: its kubeconfig is not valid", true);
        }
    }

    private static Config configured(KubernetesAccess access) {
        Optional<File> file = access.kubeconfig().map(LiveClusters::file);
        if (file.isEmpty()) {
            return Config.autoConfigure(null);
        }
        return access.context()
                .map(context -> Config.fromKubeconfig(context, file.get()))
                .orElseGet(() -> Config.fromKubeconfig(file.get()));
    }

    private static File file(SecretReference reference) {
        Path path = Path.of(reference.value().substring("file:".length()));
        if (!reference.isAllowed() || !Files.isReadable(path)) {
            throw new KubernetesTrouble(
                    reference + " cannot be read: check that the file exists, and that convoy.secrets in the server's"
                            + " configuration allows it",
                    true);
        }
        return path.toFile();
    }

    @PreDestroy
    void close() {
        clients.values().forEach(open -> open.client().close());
    }
}

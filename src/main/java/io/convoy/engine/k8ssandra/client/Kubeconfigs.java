package io.convoy.engine.k8ssandra.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads kubeconfig files. The Kubernetes client would replace an unknown context with the current one, and ignore {@code tokenFile}. */
final class Kubeconfigs {
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(30);

    private Kubeconfigs() {}

    /**
     * Loads the named context, or the current one. This runs the user's login command ({@code exec} plugin), if any.
     */
    static Config load(File file, Optional<String> contextName) {
        var kubeconfig = KubeConfigUtils.parseConfig(file);
        String name = contextName
                .or(() -> Optional.ofNullable(kubeconfig.getCurrentContext()).filter(current -> !current.isEmpty()))
                .orElseThrow(() -> new KubernetesException("The kubeconfig has no current context", true));
        NamedContext context = orEmpty(kubeconfig.getContexts()).stream()
                .filter(candidate -> name.equals(candidate.getName()) && candidate.getContext() != null)
                .findFirst()
                .orElseThrow(() -> new KubernetesException("The kubeconfig has no context '" + name + "'", true));
        AuthInfo user = orEmpty(kubeconfig.getUsers()).stream()
                .filter(candidate ->
                        Objects.equals(candidate.getName(), context.getContext().getUser()))
                .findFirst()
                .map(NamedAuthInfo::getUser)
                .orElseGet(AuthInfo::new);
        ExecConfig exec = user.getExec();
        // The merge would run the command itself.
        user.setExec(null);
        Config config = Config.empty();
        KubeConfigUtils.merge(config, name, kubeconfig);
        Path path = file.toPath().toAbsolutePath();
        if (user.getTokenFile() != null && !user.getTokenFile().isEmpty()) {
            Path tokenFile = path.resolveSibling(user.getTokenFile());
            config.setOauthTokenProvider(new RenewedToken(readToken(tokenFile), () -> readToken(tokenFile)));
        } else if (exec != null) {
            logIn(config, new LoginCommand(exec, path, name, LOGIN_TIMEOUT));
        }
        return config;
    }

    private static void logIn(Config config, LoginCommand command) {
        JsonNode credentials = command.run();
        if (credentials.hasNonNull("clientKeyData")) {
            config.setClientCertData(credentials.path("clientCertificateData").asText());
            config.setClientKeyData(credentials.path("clientKeyData").asText());
        }
        config.setOauthTokenProvider(new RenewedToken(
                credentials.path("token").asText(""),
                () -> command.run().path("token").asText("")));
    }

    private static String readToken(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new KubernetesException("The kubeconfig's tokenFile " + file + " cannot be read", false);
        }
    }

    static <T> List<T> orEmpty(@Nullable List<T> list) {
        return list == null ? List.of() : list;
    }
}

package io.convoy.engine.k8ssandra.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ExecConfigBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeconfigsTest {
    @TempDir
    Path directory;

    @Test
    void aLoginCommandProvidesTheToken() throws IOException {
        Path credential = Files.writeString(directory.resolve("credential.json"), """
{"apiVersion": "client.authentication.k8s.io/v1beta1", "kind": "ExecCredential", "status": {"token": "fresh"}}
""");

        assertThat(Kubeconfigs.load(write("cat", credential.toString()), Optional.empty())
                        .getOauthTokenProvider()
                        .getToken())
                .isEqualTo("fresh");
    }

    @Test
    void aMissingLoginCommandIsNamedWithoutItsArguments() throws IOException {
        File file = write("convoy-test-missing-login", "secret-argument");

        assertThatThrownBy(() -> Kubeconfigs.load(file, Optional.of("east")))
                .hasMessageContaining("logs in with the command 'convoy-test-missing-login'")
                .hasMessageNotContaining("secret-argument");
    }

    @Test
    void anUnknownContextIsNotReplacedWithTheCurrentOne() throws IOException {
        File file = write("true", "unused");

        assertThatThrownBy(() -> Kubeconfigs.load(file, Optional.of("west")))
                .hasMessage("The kubeconfig has no context 'west'");
    }

    @Test
    void aFailedLoginShowsItsErrorButNoSecret() {
        assertThatThrownBy(() ->
                        runScript("echo half-a-token; echo AccessDenied for $0 >&2; exit 254", Duration.ofMinutes(1)))
                .hasMessageEndingWith("exited with 254: AccessDenied for --client-secret=***")
                .hasMessageNotContaining("half-a-token");
    }

    @Test
    void aLoginThatHangsIsStopped() {
        assertThatThrownBy(() -> runScript("exec tail -f /dev/null", Duration.ofMillis(100)))
                .hasMessageContaining("did not end within");
    }

    private void runScript(String script, Duration timeout) {
        new LoginCommand(
                        new ExecConfigBuilder()
                                .withCommand("sh")
                                .withArgs("-c", script, "--client-secret=hunter2")
                                .build(),
                        directory,
                        "east",
                        timeout)
                .run();
    }

    private File write(String command, String argument) throws IOException {
        return Files.writeString(directory.resolve("kubeconfig"), """
        current-context: east
        clusters: [{name: east, cluster: {server: "https://127.0.0.1:1"}}]
        contexts: [{name: east, context: {cluster: east, user: convoy}}]
        users:
          - name: convoy
            user:
              exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: "%s", args: ["%s"]}
        """.formatted(command, argument))
                .toFile();
    }
}

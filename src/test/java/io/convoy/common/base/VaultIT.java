package io.convoy.common.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.convoy.LocalServers;
import io.convoy.engine.cassandra.connection.CredentialResolver;
import io.convoy.engine.cassandra.model.Login;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Resolves {@code vault:} references on a real Vault, with an AppRole login. */
class VaultIT {

    @TempDir
    private Path directory;

    private VaultServer vault;
    private Path secretIdFile;

    @BeforeEach
    void startVault() throws IOException, InterruptedException {
        vault = new VaultServer(directory);
        vault.call("POST", "sys/auth/approle", Map.of("type", "approle"));
        vault.call("POST", "auth/approle/role/convoy", Map.of("token_policies", "convoy"));
        secretIdFile = directory.resolve("secret-id");
        writeNewSecretId();
        vault.setProperty(
                "convoy.vault.role-id",
                vault.call("GET", "auth/approle/role/convoy/role-id", Map.of())
                        .at("/data/role_id")
                        .asText());
        vault.setProperty("convoy.vault.secret-id", "file:" + secretIdFile);
        for (String path : List.of("fleet/orders/cql", "fleet/deleted", "forbidden", "unlisted")) {
            vault.putSecret(path, Map.of("username", "ann", "password", "first-password"));
        }
    }

    @AfterEach
    void stopVault() {
        if (vault != null) {
            vault.close();
        }
    }

    @Test
    void allowedSecretsAreReadAndEachRefusalNamesItsRemedy() throws IOException, InterruptedException {
        vault.call("DELETE", "secret/data/fleet/deleted", Map.of());
        CredentialResolver resolver = new CredentialResolver(name -> "");

        assertThat(resolver.resolveLogin(new SecretReference("vault:secret/fleet/orders/cql")))
                .isEqualTo(new Login("ann", "first-password"));
        assertThat(new SecretReference("vault:secret/fleet/orders/cql#password").read(Map.of()))
                .isEqualTo("first-password");
        Map.of(
                        "secret/unlisted", "add secret/unlisted to convoy.secrets.vault",
                        "secret/fleet/../unlisted", "write vault:MOUNT/PATH",
                        "secret/forbidden", "capability 'read' on secret/data/forbidden",
                        "secret/fleet/missing", "it does not exist",
                        "secret/fleet/deleted", "its newest version is deleted",
                        "secret/fleet/orders/cql#passwd", "[password, username]")
                .forEach((location, remedy) -> assertThatThrownBy(
                                () -> resolver.resolveLogin(new SecretReference("vault:" + location)))
                        .hasMessageContaining(remedy)
                        .hasMessageNotContaining("first-password"));
        assertThat(vault.call("LIST", "auth/token/accessors", Map.of()).at("/data/keys"))
                .as("the root token and one login")
                .hasSize(2);
        assertThat(new SecretReference("file:" + secretIdFile).isAllowed()).isFalse();
    }

    @Test
    void rotationsAreFollowedAndTheLastValueOutlastsASealedVault() throws IOException, InterruptedException {
        AtomicLong nanos = new AtomicLong();
        CachingSecretReader cache =
                new CachingSecretReader(new VaultClient(VaultSettings::fromConfig)::readSecret, nanos::get);
        Supplier<Map<String, String>> readLater = () -> {
            nanos.addAndGet(CachingSecretReader.VALUE_LIFETIME.toNanos());
            return cache.read("secret", "fleet/orders/cql");
        };
        assertThat(readLater.get()).containsEntry("password", "first-password");

        vault.putSecret("fleet/orders/cql", Map.of("password", "second-password"));
        vault.call("PUT", "sys/leases/revoke-prefix/auth/approle", Map.of("sync", true));
        Files.writeString(secretIdFile, "wrong-secret-id");
        assertThatThrownBy(readLater::get)
                .hasMessageContaining("refuses Convoy's login")
                .hasMessageNotContaining("wrong-secret-id");

        writeNewSecretId();
        assertThat(readLater.get()).containsEntry("password", "second-password");

        vault.call("PUT", "sys/seal", Map.of());
        assertThat(readLater.get()).containsEntry("password", "second-password");
        assertThatThrownBy(() -> cache.read("secret", "fleet/deleted")).hasMessageContaining("sealed");
    }

    @Test
    void aCertificateIsTrustedOnlyWithItsAuthority() throws IOException {
        String address = "127.0.0.1:" + LocalServers.findFreePort();
        Process tlsVault = new ProcessBuilder(
                        "vault",
                        "server",
                        "-dev-tls",
                        "-dev-no-store-token",
                        "-dev-tls-cert-dir=" + directory,
                        "-dev-listen-address=" + address)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("tls.log").toFile())
                .start();
        try {
            vault.setProperty("convoy.vault.address", "https://" + address);
            VaultClient client = new VaultClient(VaultSettings::fromConfig);
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThatThrownBy(() -> client.readSecret("secret", "a"))
                            .hasMessageContaining("convoy.vault.ca-file"));

            vault.setProperty(
                    "convoy.vault.ca-file", directory.resolve("vault-ca.pem").toString());

            // This server has no AppRole, so the refused login shows that the handshake has succeeded.
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThatThrownBy(() -> client.readSecret("secret", "a"))
                            .hasMessageContaining("refuses Convoy's login"));
        } finally {
            tlsVault.destroyForcibly().onExit().join();
        }
    }

    private void writeNewSecretId() throws IOException, InterruptedException {
        Files.writeString(
                secretIdFile,
                vault.call("POST", "auth/approle/role/convoy/secret-id", Map.of())
                        .at("/data/secret_id")
                        .asText());
    }
}

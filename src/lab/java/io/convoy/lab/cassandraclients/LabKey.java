package io.convoy.lab.cassandraclients;

import io.convoy.lab.files.LabException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.ssl.SSLContexts;

/** One self-signed key that all nodes and clients of a cluster show and believe. */
public record LabKey(Path store) {

    /** A lab's servers listen on loopback only and hold nothing of value. */
    public static final String PASSWORD = "laboratory-key";

    /** Writes a new one, made by the JDK's keytool. */
    public void make(List<String> addresses) {
        try {
            Files.createDirectories(store.getParent());
            Files.deleteIfExists(store);
            Process keytool = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "keytool")
                                    .toString(),
                            "-genkeypair",
                            "-keyalg",
                            "EC",
                            "-dname",
                            "CN=lab",
                            "-ext",
                            "san=ip:" + String.join(",ip:", addresses),
                            "-storepass",
                            PASSWORD,
                            "-keystore",
                            store.toString())
                    .redirectErrorStream(true)
                    .start();
            String said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!Files.exists(store)) {
                throw new LabException("keytool made no key: " + said);
            }
        } catch (IOException e) {
            throw new LabException("No key could be written to " + store, e);
        }
    }

    /** Keys of {@code cassandra.yaml} for mutual TLS, with clients and between nodes. */
    public Map<String, String> nodeSettings() {
        String stores =
                "keystore: '%1$s', keystore_password: %2$s, truststore: '%1$s', truststore_password: %2$s, require_client_auth: true}"
                        .formatted(store, PASSWORD);
        return Map.of(
                "client_encryption_options",
                "{enabled: true, optional: false, " + stores,
                "server_encryption_options",
                "{internode_encryption: all, " + stores);
    }

    /** The variables that a machine of the cluster has for the references in its order. */
    public Map<String, String> nodeSecrets() {
        Map<String, String> secrets = new TreeMap<>();
        for (String side : List.of("CLIENT", "SERVER")) {
            for (String kind : List.of("KEYSTORE", "TRUSTSTORE")) {
                String variable = "env:" + side + "_ENCRYPTION_OPTIONS_" + kind;
                secrets.put(variable, store.toString());
                secrets.put(variable + "_PASSWORD", PASSWORD);
            }
        }
        return secrets;
    }

    SSLContext context() {
        try {
            KeyStore both = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            return SSLContexts.custom()
                    .loadKeyMaterial(both, PASSWORD.toCharArray())
                    .loadTrustMaterial(both, null)
                    .build();
        } catch (GeneralSecurityException | IOException e) {
            throw new LabException(store + " cannot be used", e);
        }
    }
}

package io.convoy.lab.cassandraclients;

import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.software.Keytool;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.apache.hc.core5.ssl.SSLContexts;

/** A self-signed key that all nodes and clients of a lab cluster both present and trust. */
public record LabTlsKey(Path keyStoreFile) {

    /**
     * The key store's password. A fixed one is acceptable, because lab servers listen only on loopback and hold no
     * valuable data.
     */
    public static final String PASSWORD = "laboratory-key";

    /** Generates a new key for the given addresses with the JDK's keytool, replacing any existing file. */
    public void generate(List<String> addresses) {
        LabFiles.deleteTree(keyStoreFile);
        Keytool.generateKeyPair(keyStoreFile, PASSWORD, "lab", "-ext", "san=ip:" + String.join(",ip:", addresses));
    }

    /** Returns the {@code cassandra.yaml} settings that enable mutual TLS for clients and between nodes. */
    public Map<String, String> nodeSettings() {
        String storeOptions =
                "keystore: '%1$s', keystore_password: %2$s, truststore: '%1$s', truststore_password: %2$s, require_client_auth: true}"
                        .formatted(keyStoreFile, PASSWORD);
        return Map.of(
                "client_encryption_options",
                "{enabled: true, optional: false, " + storeOptions,
                "server_encryption_options",
                "{internode_encryption: all, " + storeOptions);
    }

    /**
     * Returns the secrets that a node needs for TLS: the key store's path and password. Each is keyed by the {@code
     * env:} reference that stands for it in the node's settings.
     */
    public Map<String, String> nodeSecrets() {
        Map<String, String> secrets = new TreeMap<>();
        for (String side : List.of("CLIENT", "SERVER")) {
            for (String kind : List.of("KEYSTORE", "TRUSTSTORE")) {
                String variable = "env:" + side + "_ENCRYPTION_OPTIONS_" + kind;
                secrets.put(variable, keyStoreFile.toString());
                secrets.put(variable + "_PASSWORD", PASSWORD);
            }
        }
        return secrets;
    }

    SSLContext sslContext() {
        try {
            KeyStore keyStore = KeyStore.getInstance(keyStoreFile.toFile(), PASSWORD.toCharArray());
            return SSLContexts.custom()
                    .loadKeyMaterial(keyStore, PASSWORD.toCharArray())
                    .loadTrustMaterial(keyStore, null)
                    .build();
        } catch (GeneralSecurityException | IOException e) {
            throw new LabException(keyStoreFile + " cannot be used", e);
        }
    }
}

package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.files.LabFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;

/**
 * Signs service account tokens as the API servers do, but with any lifetime. The servers themselves issue none shorter
 * than ten minutes.
 */
final class ServiceAccountKey {

    static final String ISSUER = "https://kubernetes.default.svc";

    private static final int KEY_BITS = 2_048;

    private final Path directory;
    private final PrivateKey key;

    private ServiceAccountKey(Path directory, PrivateKey key) {
        this.directory = directory;
        this.key = key;
    }

    /** Generates a key pair and writes it to the files that the API servers read. */
    static ServiceAccountKey create(Path directory) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            KeyPair pair = generator.generateKeyPair();
            ServiceAccountKey serviceAccountKey = new ServiceAccountKey(directory, pair.getPrivate());
            LabFiles.writeAtomically(serviceAccountKey.privateFile(), toPem("PRIVATE KEY", pair.getPrivate()));
            LabFiles.writeAtomically(serviceAccountKey.publicFile(), toPem("PUBLIC KEY", pair.getPublic()));
            return serviceAccountKey;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    Path privateFile() {
        return directory.resolve("service-accounts.key");
    }

    Path publicFile() {
        return directory.resolve("service-accounts.pub");
    }

    private static String toPem(String label, Key key) {
        return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
                .formatted(label, Base64.getMimeEncoder().encodeToString(key.getEncoded()), label);
    }

    /** Returns a signed token for a service account, which is given as its Kubernetes object. */
    String signToken(JsonNode account, Instant issuedAt, Instant expiresAt) {
        String namespace = account.at("/metadata/namespace").asText();
        String name = account.at("/metadata/name").asText();
        String claims = LabFiles.toJson(Map.of(
                "iss", ISSUER,
                "aud", new String[] {ISSUER},
                "sub", "system:serviceaccount:" + namespace + ":" + name,
                "iat", issuedAt.getEpochSecond(),
                "nbf", issuedAt.getEpochSecond(),
                "exp", expiresAt.getEpochSecond(),
                "kubernetes.io",
                        Map.of(
                                "namespace",
                                namespace,
                                "serviceaccount",
                                Map.of(
                                        "name",
                                        name,
                                        "uid",
                                        account.at("/metadata/uid").asText()))));
        String signingInput = encodeBase64Url("{\"alg\":\"RS256\",\"typ\":\"JWT\"}".getBytes(StandardCharsets.UTF_8))
                + "." + encodeBase64Url(claims.getBytes(StandardCharsets.UTF_8));
        return signingInput + "." + encodeBase64Url(sign(signingInput));
    }

    private byte[] sign(String text) {
        try {
            Signature signature = Signature.getInstance("SHA256withRSA");
            signature.initSign(key);
            signature.update(text.getBytes(StandardCharsets.UTF_8));
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String encodeBase64Url(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}

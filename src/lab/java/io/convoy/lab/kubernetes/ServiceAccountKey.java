package io.convoy.lab.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.lab.files.StoredFile;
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

    private static final int BITS = 2_048;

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
            generator.initialize(BITS);
            KeyPair pair = generator.generateKeyPair();
            ServiceAccountKey created = new ServiceAccountKey(directory, pair.getPrivate());
            StoredFile.replace(created.privateFile(), pem("PRIVATE KEY", pair.getPrivate()));
            StoredFile.replace(created.publicFile(), pem("PUBLIC KEY", pair.getPublic()));
            return created;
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

    private static String pem(String what, Key key) {
        return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
                .formatted(what, Base64.getMimeEncoder().encodeToString(key.getEncoded()), what);
    }

    /** Returns a signed token for a service account, which is given as its Kubernetes object. */
    String token(JsonNode account, Instant from, Instant until) {
        String namespace = account.at("/metadata/namespace").asText();
        String name = account.at("/metadata/name").asText();
        String claims = StoredFile.json(Map.of(
                "iss", ISSUER,
                "aud", new String[] {ISSUER},
                "sub", "system:serviceaccount:" + namespace + ":" + name,
                "iat", from.getEpochSecond(),
                "nbf", from.getEpochSecond(),
                "exp", until.getEpochSecond(),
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
        String signed = encode("{\"alg\":\"RS256\",\"typ\":\"JWT\"}".getBytes(StandardCharsets.UTF_8)) + "."
                + encode(claims.getBytes(StandardCharsets.UTF_8));
        return signed + "." + encode(sign(signed));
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

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}

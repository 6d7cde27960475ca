package io.convoy.inventory.tls;

import io.convoy.common.base.SecretReference;
import io.convoy.inventory.model.KafkaSecurity.Store;
import io.convoy.inventory.model.NodeRoute.Tls;
import io.convoy.lab.software.Keytool;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates key stores and trust stores for one test, with the JDK's keytool. */
public final class TestStores {

    public static final String PASSWORD = "store-password-53";

    private final Path folder;

    public TestStores(Path folder) {
        this.folder = folder.toAbsolutePath();
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("password"), PASSWORD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Creates a key store with a self-signed certificate for the given addresses. */
    public TestStores createSelfSigned(String name, List<String> addresses) {
        deleteStore(name);
        return generateKeyPair(
                name,
                name,
                "-ext",
                "san=" + String.join(",", addresses.stream().map("ip:"::concat).toList()));
    }

    /** Creates a key store whose certificate was signed by another key and expired three days ago. */
    public TestStores createExpired(String name, String address) {
        deleteStore(name);
        generateKeyPair(name, "issuer", "-ext", "bc:c");
        generateKeyPair(
                name, name, "-signer", "issuer", "-startdate", "-9d", "-validity", "6", "-ext", "san=ip:" + address);
        return editStore(name, store -> store.deleteEntry("issuer"));
    }

    private void deleteStore(String name) {
        try {
            Files.deleteIfExists(Path.of(path(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TestStores generateKeyPair(String name, String alias, String... extraArguments) {
        Keytool.generateKeyPair(Path.of(path(name)), PASSWORD, alias, extraArguments);
        return this;
    }

    /** Creates a trust store that trusts the root certificates of the named key stores. */
    public TestStores createTrustStore(String name, String... keys) {
        deleteStore(name);
        return editStore(name, trustStore -> {
            for (String key : keys) {
                Certificate[] chain = openStore(key).getCertificateChain(key);
                trustStore.setCertificateEntry(key, chain[chain.length - 1]);
            }
        });
    }

    private interface KeyStoreEdit {
        void applyTo(KeyStore store) throws GeneralSecurityException;
    }

    private TestStores editStore(String name, KeyStoreEdit edit) {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            try (InputStream input = Files.exists(Path.of(path(name))) ? new FileInputStream(path(name)) : null) {
                store.load(input, PASSWORD.toCharArray());
            }
            edit.applyTo(store);
            try (OutputStream output = new FileOutputStream(path(name))) {
                store.store(output, PASSWORD.toCharArray());
            }
            return this;
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Returns the TLS context of a server that uses the first store's key and trusts the second store. Both may be the
     * same.
     */
    public SSLContext sslContext(String key, String trustedName) {
        try {
            KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keyManagers.init(openStore(key), PASSWORD.toCharArray());
            TrustManagerFactory trustManagers =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trustManagers.init(openStore(trustedName));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), trustManagers.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Returns the {@code data} of a Kubernetes TLS secret with the first store's key, and the second store's
     * certificate as its CA.
     */
    public Map<String, String> kubernetesSecretData(String key, String trustedName) throws GeneralSecurityException {
        return Map.of(
                "tls.key",
                        toBase64Pem(
                                "PRIVATE KEY",
                                openStore(key)
                                        .getKey(key, PASSWORD.toCharArray())
                                        .getEncoded()),
                "tls.crt",
                        toBase64Pem(
                                "CERTIFICATE",
                                openStore(key).getCertificate(key).getEncoded()),
                "ca.crt",
                        toBase64Pem(
                                "CERTIFICATE",
                                openStore(trustedName)
                                        .getCertificate(trustedName)
                                        .getEncoded()));
    }

    private static String toBase64Pem(String kind, byte[] content) {
        String text = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
                .formatted(kind, Base64.getMimeEncoder().encodeToString(content));
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    KeyStore openStore(String name) {
        try {
            return KeyStore.getInstance(new File(path(name)), PASSWORD.toCharArray());
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    public String path(String name) {
        return folder.resolve(name + ".p12").toString();
    }

    /** Returns the references to a store and its password, as an inventory contains them. */
    public Store storeReference(String name) {
        return new Store(
                new SecretReference("file:" + path(name)),
                Optional.of(new SecretReference("file:" + folder.resolve("password"))));
    }

    public Tls tls(String trust) {
        return new Tls(Optional.of(storeReference(trust)), Optional.empty(), true);
    }

    public Tls tls(String trust, String keys) {
        return new Tls(Optional.of(storeReference(trust)), Optional.of(storeReference(keys)), true);
    }
}

package io.convoy.lab.kubernetes;

import io.convoy.lab.files.LabException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * The TLS certificate and key that an API server generates at its first start.
 *
 * @param certificate the path of {@code apiserver.crt}; {@code apiserver.key} is in the same directory
 */
record ApiServerCertificate(Path certificate) {

    private static final char[] NO_PASSWORD = {};

    /**
     * Returns a TLS context with the API server's certificate and key, so that another test server on the same address,
     * such as a webhook, can reuse them.
     */
    SSLContext serverContext() {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setKeyEntry(
                    "server", readPrivateKey(), NO_PASSWORD, readCertificates().toArray(Certificate[]::new));
            KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keyManagers.init(store, NO_PASSWORD);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), null, null);
            return context;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GeneralSecurityException e) {
            throw new LabException(certificate + " cannot be used", e);
        }
    }

    private Collection<? extends Certificate> readCertificates() throws GeneralSecurityException, IOException {
        try (InputStream file = Files.newInputStream(certificate)) {
            return CertificateFactory.getInstance("X.509").generateCertificates(file);
        }
    }

    /**
     * Reads the private key. kube-apiserver writes it as PKCS #1 and Java reads only PKCS #8, so this method wraps it
     * in a PKCS #8 header with the RSA algorithm identifier.
     */
    private PrivateKey readPrivateKey() throws GeneralSecurityException, IOException {
        String text = Files.readString(certificate.resolveSibling("apiserver.key"));
        byte[] key = Base64.getMimeDecoder().decode(text.replaceAll("-----[A-Z ]+-----", ""));
        byte[] algorithm = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");
        ByteBuffer pkcs8 = ByteBuffer.allocate(4 + algorithm.length + 4 + key.length);
        pkcs8.putShort((short) 0x3082).putShort((short) (pkcs8.capacity() - 4)).put(algorithm);
        pkcs8.putShort((short) 0x0482).putShort((short) key.length).put(key);
        return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(pkcs8.array()));
    }
}

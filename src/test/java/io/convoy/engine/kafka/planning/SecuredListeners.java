package io.convoy.engine.kafka.planning;

import io.convoy.common.base.SecretReference;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.KafkaSecurity;
import io.convoy.inventory.model.KafkaSecurity.Mechanism;
import io.convoy.inventory.model.KafkaSecurity.Protocol;
import io.convoy.inventory.model.KafkaSecurity.Store;
import io.convoy.inventory.model.Provisioning;
import io.convoy.lab.software.Keytool;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * Configures authenticating listeners on one lab broker, in addition to the lab's open listener, and creates the
 * secrets for them. The JDK's keytool generates the certificates.
 */
public final class SecuredListeners {

    public static final String PASSWORD = "open-sesame-97";
    static final Path FOLDER = Path.of("target", "lab-secrets").toAbsolutePath();
    public static final SecretReference LOGIN = secretReference("ledger");

    public static final String USER = "convoy-user";
    private static final String STORE_PASSWORD = "store-password-31";
    private static final String LOGIN_MODULE_PACKAGE = "org.apache.kafka.common.security.";
    private static final int SCRAM_PORT = 9094;
    private static final int PLAIN_PORT = 9095;
    private static final int MUTUAL_PORT = 9096;

    private final String address;

    public SecuredListeners(String address) {
        this.address = address;
    }

    /** Returns the listeners' settings for {@code server.properties}. */
    public Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        settings.put(
                "listeners",
                "PLAINTEXT://%1$s:9092,CONTROLLER://%1$s:9093,SCRAM://%1$s:%2$d,PLAIN://%1$s:%3$d,MUTUAL://%1$s:%4$d"
                        .formatted(address, SCRAM_PORT, PLAIN_PORT, MUTUAL_PORT));
        settings.put(
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SCRAM:SASL_SSL,PLAIN:SASL_PLAINTEXT,MUTUAL:SSL");
        settings.put("listener.name.scram.sasl.enabled.mechanisms", "SCRAM-SHA-512");
        settings.put(
                "listener.name.scram.scram-sha-512.sasl.jaas.config",
                LOGIN_MODULE_PACKAGE + "scram.ScramLoginModule required;");
        settings.put("listener.name.plain.sasl.enabled.mechanisms", "PLAIN");
        settings.put(
                "listener.name.plain.plain.sasl.jaas.config",
                LOGIN_MODULE_PACKAGE + "plain.PlainLoginModule required user_" + USER + "=\"" + PASSWORD + "\";");
        settings.put("listener.name.mutual.ssl.client.auth", "required");
        settings.put("ssl.keystore.location", path("broker.p12"));
        settings.put("ssl.keystore.password", STORE_PASSWORD);
        settings.put("ssl.key.password", STORE_PASSWORD);
        settings.put("ssl.truststore.location", path("clients.p12"));
        settings.put("ssl.truststore.password", STORE_PASSWORD);
        return settings;
    }

    /** Returns references to the values of {@link #settings} that Kafka hides, as an operator writes them into {@code target.settings}. */
    public Map<String, String> secretReferences() {
        return settings().keySet().stream()
                .filter(Provisioning::isSecret)
                .collect(Collectors.toMap(
                        key -> key, key -> "${" + secretReference(key).value() + "}"));
    }

    /** Creates the files that the settings refer to. Call it before the broker starts. */
    public void createSecrets() {
        try {
            Files.createDirectories(FOLDER);
            createKeyAndTrustStore("broker.p12", "trust.p12");
            createKeyAndTrustStore("client.p12", "clients.p12");
            writeSecret("ledger", USER + ":" + PASSWORD);
            writeSecret("ledger.user", USER);
            writeSecret("ledger.password", PASSWORD);
            writeSecret("store", STORE_PASSWORD);
            for (String key : secretReferences().keySet()) {
                writeSecret(key, settings().getOrDefault(key, ""));
            }
        } catch (Exception e) {
            throw new AssertionError("The lab's secrets cannot be created", e);
        }
    }

    /** Registers the user's SCRAM credentials with the running broker. */
    public static void addUser(Admin admin) throws Exception {
        admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        USER, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD)))
                .all()
                .get();
    }

    static void writeSecret(String file, String text) throws Exception {
        Files.writeString(FOLDER.resolve(file), text);
    }

    static SecretReference secretReference(String file) {
        return new SecretReference("file:" + path(file));
    }

    public Access scramAccess(SecretReference login) {
        return buildAccess(SCRAM_PORT, Optional.of(login), Protocol.SASL_SSL, Mechanism.SCRAM_SHA_512, "trust.p12");
    }

    Access scramAccessTrusting(String store) {
        return buildAccess(SCRAM_PORT, Optional.of(LOGIN), Protocol.SASL_SSL, Mechanism.SCRAM_SHA_512, store);
    }

    Access plainAccess(SecretReference login, Mechanism mechanism) {
        return new Access(
                List.of(new Endpoint(address, PLAIN_PORT)),
                Optional.of(login),
                Optional.empty(),
                Optional.of(new KafkaSecurity(
                        Protocol.SASL_PLAINTEXT, Optional.of(mechanism), Optional.empty(), Optional.empty())));
    }

    Access mutualTlsAccess(Optional<Store> keys) {
        return new Access(
                List.of(new Endpoint(address, MUTUAL_PORT)),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new KafkaSecurity(
                        Protocol.SSL, Optional.empty(), Optional.of(storeReference("trust.p12", "store")), keys)));
    }

    private Access buildAccess(
            int port, Optional<SecretReference> login, Protocol protocol, Mechanism mechanism, String trustStore) {
        return new Access(
                List.of(new Endpoint(address, port)),
                login,
                Optional.empty(),
                Optional.of(new KafkaSecurity(
                        protocol,
                        Optional.of(mechanism),
                        Optional.of(storeReference(trustStore, "store")),
                        Optional.empty())));
    }

    static Store storeReference(String file, String password) {
        return new Store(secretReference(file), Optional.of(secretReference(password)));
    }

    private static String path(String file) {
        return FOLDER.resolve(file).toString();
    }

    /** Creates a key store with a key for this address, and a trust store with its certificate. */
    private void createKeyAndTrustStore(String keyStoreFile, String trustStoreFile) throws Exception {
        Files.deleteIfExists(FOLDER.resolve(keyStoreFile));
        Keytool.generateKeyPair(FOLDER.resolve(keyStoreFile), STORE_PASSWORD, "lab", "-ext", "san=ip:" + address);
        KeyStore keyStore = KeyStore.getInstance("PKCS12");
        try (InputStream stream = new FileInputStream(path(keyStoreFile))) {
            keyStore.load(stream, STORE_PASSWORD.toCharArray());
        }
        KeyStore trustStore = KeyStore.getInstance("PKCS12");
        trustStore.load(null, null);
        trustStore.setCertificateEntry("lab", keyStore.getCertificate("lab"));
        try (OutputStream stream = new FileOutputStream(path(trustStoreFile))) {
            trustStore.store(stream, STORE_PASSWORD.toCharArray());
        }
    }
}

package io.convoy.kafka.client;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.KafkaSecurity.Store;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Opens key and trust stores before a Kafka client does, because the client would only report that it could not be
 * constructed.
 */
public final class StoreFiles {

    public static final String PEM = "PEM";

    private final KafkaConnection way;
    private final BiFunction<String, SecretReference, String> secrets;

    /**
     * Creates a checker for one connection.
     *
     * @param secrets resolves a secret reference, given the name of the inventory setting that holds it
     */
    StoreFiles(KafkaConnection way, BiFunction<String, SecretReference, String> secrets) {
        this.way = way;
        this.secrets = secrets;
    }

    /**
     * A store that passed the check.
     *
     * @param type the store's type as Kafka's configuration names it
     */
    record Opened(String type, Optional<String> password) {

        boolean isPem() {
            return type.equals(PEM);
        }

        @Override
        public String toString() {
            return type;
        }
    }

    Opened open(String key, Store store) {
        Optional<String> password = store.password().map(reference -> secrets.apply(key + "Password", reference));
        if (!store.file().isAllowed() || !Files.isReadable(Path.of(store.path()))) {
            throw refused(
                    key,
                    store,
                    "it does not exist, Convoy may not read it, or the server's convoy.secrets does not allow it");
        }
        return isPem(store)
                ? new Opened(PEM, password)
                : new Opened(opened(key, store, password).getType(), password);
    }

    public static boolean isPem(Store store) {
        return store.path().endsWith(".pem");
    }

    private KeyStore opened(String key, Store store, Optional<String> password) {
        try {
            KeyStore opened = KeyStore.getInstance(
                    new File(store.path()), password.map(String::toCharArray).orElse(null));
            if (opened.size() == 0) {
                throw refused(key, store, "Convoy cannot read its content");
            }
            return opened;
        } catch (IOException | GeneralSecurityException e) {
            throw refused(key, store, String.valueOf(e.getMessage()));
        }
    }

    private NotLetInException refused(String key, Store store, String why) {
        return new NotLetInException(way.named(key, Optional.of(store.file())) + ", with "
                + way.named(key + "Password", store.password()) + ", cannot be used: " + why);
    }
}

package io.convoy.lab.software;

import io.convoy.lab.files.LabException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Generates keys for the lab's servers and clients with the JDK's keytool. */
public final class Keytool {
    /** The system properties for a store that opens quickly. By default, every client that opens one hashes its password 20,000 times. */
    private static final Map<String, String> FAST_STORE_PROPERTIES = Map.of(
            "keystore.pkcs12.keyPbeIterationCount",
            "1",
            "keystore.pkcs12.certPbeIterationCount",
            "1",
            "keystore.pkcs12.macIterationCount",
            "1");

    static {
        // The tests write the matching trust stores in this JVM.
        FAST_STORE_PROPERTIES.forEach(System::setProperty);
    }

    private Keytool() {}

    /** Adds an elliptic-curve key for the subject {@code CN=alias} to a PKCS #12 store, which is created if necessary. */
    public static void generateKeyPair(Path store, String password, String alias, String... extraArguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.add("-J-XX:TieredStopAtLevel=1");
        FAST_STORE_PROPERTIES.forEach((key, value) -> command.add("-J-D" + key + "=" + value));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1"));
        command.addAll(List.of("-alias", alias, "-dname", "CN=" + alias));
        command.addAll(List.of("-storetype", "PKCS12", "-storepass", password, "-keystore", store.toString()));
        command.addAll(List.of(extraArguments));
        try {
            Files.createDirectories(store.toAbsolutePath().resolveSibling(""));
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (keytool.onExit().join().exitValue() != 0) {
                throw new LabException("keytool did not create a key in " + store + ": " + output);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("No key could be written to " + store, e);
        }
    }
}

package io.convoy.lab.software;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LoopbackAddresses;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;

/**
 * Lets servers keep their own addresses where 127.0.0.1 is the only loopback address, as on macOS. They cannot share
 * that address, because Convoy identifies a node by its address before it deletes it.
 *
 * <p>Each endpoint gets a port of 127.0.0.1, which {@link PortMappingAgent} substitutes whenever a JVM binds or connects.
 * Servers and clients must therefore all start with the same options.
 */
public final class PortMapping {

    private static final String AGENT_JAR = "port-mapping-agent.jar";
    private static final String PORT_OPTION = "-D" + MappedPorts.PREFIX;

    private PortMapping() {}

    /** Writes the agent's jar into the directory, and returns the JVM options that map the endpoints to free ports. */
    public static List<String> createJvmOptions(LabHome home, Path directory, List<Endpoint> endpoints)
            throws IOException {
        Path agent = Files.createDirectories(directory).resolve(AGENT_JAR).toAbsolutePath();
        Manifest manifest = createManifest(home);
        try (OutputStream file = Files.newOutputStream(agent)) {
            new JarOutputStream(file, manifest).close();
        }
        List<String> options = new ArrayList<>(List.of("-javaagent:" + agent));
        List<Integer> ports = LoopbackAddresses.findFreePorts(endpoints.size());
        for (int i = 0; i < endpoints.size(); i++) {
            options.add(PORT_OPTION + endpoints.get(i) + "=" + ports.get(i));
        }
        return options;
    }

    /** Returns the options that pass this JVM's mapping on to a child JVM. Without a mapping, there are none. */
    public static List<String> inheritJvmOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith(PORT_OPTION) || option.endsWith(AGENT_JAR))
                .toList();
    }

    public static boolean isActive() {
        return !inheritJvmOptions().isEmpty();
    }

    private static Manifest createManifest(LabHome home) {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.putValue("Manifest-Version", "1.0");
        attributes.putValue("Premain-Class", PortMappingAgent.class.getName());
        attributes.putValue("Can-Redefine-Classes", "true");
        attributes.putValue("Boot-Class-Path", packageClass(home, MappedPorts.class));
        attributes.putValue(
                "Class-Path",
                String.join(
                        " ",
                        packageClass(home, PortMappingAgent.class),
                        findJar(ClassReader.class),
                        findJar(ClassNode.class)));
        return manifest;
    }

    private static String packageClass(LabHome home, Class<?> type) {
        return LauncherJar.findOrCreate(home, type, ServerJava.DEFAULT_VERSION)
                .toUri()
                .getRawPath();
    }

    private static String findJar(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }
}

package io.convoy.lab.software;

import java.io.InputStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The Java agent of a {@link PortMapping}. Sockets and channels all bind and connect through two methods of {@code
 * sun.nio.ch.Net}, whose arguments it passes through {@link MappedPorts}. The JDK has no public hook for channels, which
 * Kafka uses. This class is packaged alone, so it must have no nested classes.
 */
public final class PortMappingAgent {

    private static final Set<String> METHODS = Set.of("bind", "connect");
    private static final String PARAMETERS =
            "(Ljava/net/ProtocolFamily;Ljava/io/FileDescriptor;Ljava/net/InetAddress;I)";
    private static final int ADDRESS_PARAMETER = 2;
    private static final int PORT_PARAMETER = 3;

    private PortMappingAgent() {}

    public static void premain(String arguments, Instrumentation instrumentation) throws Exception {
        Class<?> net = Class.forName("sun.nio.ch.Net");
        instrumentation.redefineModule(
                net.getModule(), Set.of(MappedPorts.class.getModule()), Map.of(), Map.of(), Set.of(), Map.of());
        try (InputStream classFile = Objects.requireNonNull(net.getResourceAsStream("Net.class"))) {
            instrumentation.redefineClasses(new ClassDefinition(net, insertMapping(new ClassReader(classFile))));
        }
    }

    private static byte[] insertMapping(ClassReader original) {
        ClassNode net = new ClassNode();
        original.accept(net, 0);
        List<MethodNode> methods = net.methods.stream()
                .filter(method -> METHODS.contains(method.name) && method.desc.startsWith(PARAMETERS))
                .toList();
        if (methods.size() != METHODS.size()) {
            throw new IllegalStateException(
                    "The lab cannot map ports on Java " + Runtime.version() + ": use Java 17 to 25");
        }
        methods.forEach(method -> method.instructions.insert(replaceArguments()));
        ClassWriter writer = new ClassWriter(original, ClassWriter.COMPUTE_MAXS);
        net.accept(writer);
        return writer.toByteArray();
    }

    private static InsnList replaceArguments() {
        InsnList code = new InsnList();
        addCall(code, "mapAddress", "(Ljava/net/InetAddress;I)Ljava/net/InetAddress;");
        addCall(code, "mapPort", "(Ljava/net/InetAddress;I)I");
        code.add(new VarInsnNode(Opcodes.ISTORE, PORT_PARAMETER));
        code.add(new VarInsnNode(Opcodes.ASTORE, ADDRESS_PARAMETER));
        return code;
    }

    private static void addCall(InsnList code, String method, String descriptor) {
        code.add(new VarInsnNode(Opcodes.ALOAD, ADDRESS_PARAMETER));
        code.add(new VarInsnNode(Opcodes.ILOAD, PORT_PARAMETER));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(MappedPorts.class), method, descriptor));
    }
}

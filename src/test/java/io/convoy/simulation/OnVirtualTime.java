package io.convoy.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs each test on a second copy of Convoy's classes, in which the system's clocks are {@link VirtualTime} and
 * transactions do nothing. Production code thus needs no hooks for the simulation. A test's parameters must be JDK types,
 * and its {@code @BeforeEach} methods do not reach the copy.
 */
public final class OnVirtualTime implements InvocationInterceptor {

    private static final String TIME = "io/convoy/simulation/VirtualTime";
    private static final String STAND_INS = "io/convoy/simulation/StandIns";
    private static final String LARGER_PULLS = "io/convoy/engine/cassandra/verify/LargerPulls";
    private static final String REAPER = "io/convoy/engine/cassandra/reaper/";
    private static final String ZOOKEEPER = "io/convoy/engine/kafka/zookeeper/";

    /** Maps a method to the class whose static method of the same name is called instead. */
    private static final Map<String, String> REDIRECTS = Map.ofEntries(
            Map.entry(
                    "io/convoy/engine/k8ssandra/client/PodHttpClient.send",
                    "io/convoy/engine/k8ssandra/simulation/SimulatedManagementApi"),
            Map.entry("io/convoy/engine/cassandra/verify/PullPlanner.planCommands", LARGER_PULLS),
            Map.entry(REAPER + "ReaperHttpClient.getJson", REAPER + "SimulatedReaper"),
            Map.entry(REAPER + "ReaperHttpClient.findJson", REAPER + "SimulatedReaper"),
            Map.entry(REAPER + "ReaperHttpClient.put", REAPER + "SimulatedReaper"),
            Map.entry("java/lang/System.nanoTime", TIME),
            Map.entry("java/util/concurrent/Executors.newCachedThreadPool", TIME),
            Map.entry("java/lang/System.currentTimeMillis", TIME),
            Map.entry("java/lang/Thread.sleep", TIME),
            Map.entry("java/util/Set.copyOf", STAND_INS),
            Map.entry("java/util/Map.copyOf", STAND_INS),
            Map.entry("java/util/UUID.randomUUID", STAND_INS),
            Map.entry("java/time/Instant.now", TIME),
            Map.entry("java/util/concurrent/CompletableFuture.join", TIME),
            Map.entry("io/quarkus/narayana/jta/QuarkusTransaction.requiringNew", STAND_INS),
            Map.entry("io/quarkus/narayana/jta/QuarkusTransaction.joiningExisting", STAND_INS));

    /** Convoy connects to ZooKeeper without a bean that could be replaced, so these calls are redirected too. */
    private static final Set<String> ZOOKEEPER_CALLS = Set.of(
            ZOOKEEPER + "ZooKeeperSession.connect",
            ZOOKEEPER + "ZooKeeperAccess.openSocket",
            ZOOKEEPER + "ZooKeeperAccess.logIn");

    private static final ClassLoader LOADER = new RedirectingLoader();

    /** Runs the main method of the class that the first argument names, with the other arguments. */
    public static void main(String[] arguments) throws ReflectiveOperationException {
        LOADER.loadClass(arguments[0]).getMethod("main", String[].class).invoke(null, (Object)
                Arrays.copyOfRange(arguments, 1, arguments.length));
    }

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        invocation.skip();
        Constructor<?> constructor =
                LOADER.loadClass(call.getTargetClass().getName()).getDeclaredConstructor();
        Method test = LOADER.loadClass(call.getExecutable().getDeclaringClass().getName())
                .getDeclaredMethod(
                        call.getExecutable().getName(), call.getExecutable().getParameterTypes());
        constructor.setAccessible(true);
        test.setAccessible(true);
        try {
            synchronized (OnVirtualTime.class) {
                test.invoke(constructor.newInstance(), call.getArguments().toArray());
            }
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, call, context);
    }

    private static final class RedirectingLoader extends ClassLoader {

        RedirectingLoader() {
            super(OnVirtualTime.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.convoy.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String path = name.replace('.', '/');
            try (InputStream original = getResourceAsStream(path + ".class")) {
                if (original == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = path.equals(TIME) || path.equals(LARGER_PULLS)
                        ? original.readAllBytes()
                        : redirectCalls(new ClassReader(original));
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        private static byte[] redirectCalls(ClassReader reader) {
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(
                    new ClassVisitor(Opcodes.ASM9, writer) {
                        @Override
                        public MethodVisitor visitMethod(
                                int access, String name, String descriptor, String signature, String[] exceptions) {
                            return new CallRedirector(new BugSwitch(
                                    super.visitMethod(access, name, descriptor, signature, exceptions),
                                    reader.getClassName(),
                                    name,
                                    descriptor));
                        }
                    },
                    0);
            return writer.toByteArray();
        }
    }

    private static final class CallRedirector extends MethodVisitor {

        CallRedirector(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            String method = owner + "." + name;
            String substitute =
                    ZOOKEEPER_CALLS.contains(method) ? ZOOKEEPER + "SubstitutedZooKeeper" : REDIRECTS.get(method);
            if (substitute == null) {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            } else {
                String receiver = opcode == Opcodes.INVOKESTATIC ? "" : "L" + owner + ";";
                super.visitMethodInsn(
                        Opcodes.INVOKESTATIC, substitute, name, "(" + receiver + descriptor.substring(1), false);
            }
        }
    }
}

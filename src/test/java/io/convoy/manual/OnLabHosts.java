package io.convoy.manual;

import io.convoy.common.process.ShortLivedJvm;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Runs each test in a second JVM, on the operator's host of its own lab of hosts, because a JVM cannot enter a network
 * namespace. The lab has no outside network. {@code @BeforeEach} methods run in both JVMs, so they can fill download caches.
 */
final class OnLabHosts implements InvocationInterceptor {

    private static final String INSIDE = "convoy.tests.inside-lab";
    private static final String FAILURES = "\nFailures (";
    private static final int REPORTED_CHARACTERS = 6_000;

    @Override
    public void interceptTestMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        if (Boolean.getBoolean(INSIDE)) {
            invocation.proceed();
            return;
        }
        invocation.skip();
        Path output = Files.createDirectories(Path.of("target/manual"))
                .resolve(context.getRequiredTestClass().getSimpleName()
                        + method.getArguments().stream()
                                .map(argument -> "-" + argument)
                                .collect(Collectors.joining()) + ".out");
        List<String> command = new ArrayList<>(List.of(
                OperatorShell.SCRIPTS.resolve("hosts").toString(),
                "enter",
                System.getProperty("java.home") + "/bin/java",
                "-D" + INSIDE + "=true"));
        command.addAll(ShortLivedJvm.OPTIONS);
        System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("convoy."))
                .forEach(key -> command.add("-D" + key + "=" + System.getProperty(key)));
        command.addAll(List.of(OnLabHosts.class.getName(), context.getUniqueId()));
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process lab = builder.start();
        try {
            if (lab.waitFor() != 0) {
                String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
                throw new AssertionError("The test failed in its lab, which needs root and nftables. From " + output
                        + ":\n" + summarize(text));
            }
        } finally {
            lab.destroyForcibly();
        }
    }

    /** Returns the failure and then the output before it, because CI shows only a message's first lines. */
    private static String summarize(String output) {
        int failure = output.contains(FAILURES) ? output.lastIndexOf(FAILURES) : output.length();
        return output.substring(failure, Math.min(output.length(), failure + REPORTED_CHARACTERS)) + "\n"
                + output.substring(Math.max(0, failure - REPORTED_CHARACTERS), failure);
    }

    @Override
    public void interceptTestTemplateMethod(
            Invocation<@Nullable Void> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        interceptTestMethod(invocation, method, context);
    }

    /** Runs the test with the given unique id. */
    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableLauncherSessionListenerAutoRegistration(false)
                        .enableLauncherDiscoveryListenerAutoRegistration(false)
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .enableImplicitConfigurationParameters(false)
                                .selectors(DiscoverySelectors.selectUniqueId(arguments[0]))
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8), 12);
        System.exit(summary.getTestsSucceededCount() == 1 && summary.getTotalFailureCount() == 0 ? 0 : 1);
    }
}

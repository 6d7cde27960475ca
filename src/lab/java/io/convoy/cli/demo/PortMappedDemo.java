package io.convoy.cli.demo;

import io.convoy.lab.software.LabHome;
import io.convoy.lab.software.PortMapping;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** Runs the demo in a child JVM with a {@link PortMapping}, which a JVM can get only when it starts. */
public final class PortMappedDemo {

    private PortMappedDemo() {}

    /** Runs Convoy with the arguments, and returns its exit code. */
    public static int run(DemoDirectory directory, List<String> arguments) throws IOException, InterruptedException {
        List<String> options =
                new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        options.addAll(PortMapping.createJvmOptions(
                LabHome.standard(), directory.directory(), PaymentsDemoCluster.listEndpoints()));
        ProcessBuilder command = ConvoyJvm.createCommand(ConvoyJvm.findJar(), options.toArray(String[]::new));
        command.command().addAll(arguments);
        Process demo = command.inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(demo), "demo-end"));
        return demo.waitFor();
    }

    private static void stop(Process demo) {
        demo.destroy();
        demo.onExit().join();
    }
}

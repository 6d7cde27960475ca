package io.convoy.cli.demo;

import io.convoy.common.process.ShortLivedJvm;
import io.convoy.lab.software.PortMapping;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the command that runs the packaged Convoy in the demo and in the tests. */
public final class ConvoyJvm {
    private ConvoyJvm() {}

    /** Returns the jar that {@code -Dconvoy.jar} names, or else the one that this process is running. */
    public static Path findJar() {
        return Path.of(System.getProperty(
                        "convoy.jar", System.getProperty("java.class.path").split(":", -1)[0]))
                .toAbsolutePath();
    }

    /** Returns the command without Convoy's arguments. It uses a class archive beside the jar, if there is one. */
    public static ProcessBuilder createCommand(Path jar, String... jvmOptions) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        // Benchmarks set level 4, and get the options of bin/convoy.
        int compiler = Integer.getInteger("convoy.demo.compiler", 1);
        command.addAll(
                compiler == 1
                        ? ShortLivedJvm.OPTIONS
                        : List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=" + compiler));
        command.add("-XX:MetaspaceSize=192m");
        Path archive = jar.resolveSibling("classes.jsa");
        if (Files.exists(archive)) {
            command.add("-XX:SharedArchiveFile=" + archive);
        }
        command.addAll(PortMapping.inheritJvmOptions());
        command.addAll(List.of(jvmOptions));
        command.addAll(List.of("-jar", jar.toString()));
        return new ProcessBuilder(command);
    }
}

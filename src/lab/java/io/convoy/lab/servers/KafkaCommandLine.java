package io.convoy.lab.servers;

import io.convoy.lab.files.ArgumentFile;
import io.convoy.lab.files.LabException;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.LabWaits;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.LowMemoryJvm;
import io.convoy.lab.software.PortMapping;
import io.convoy.lab.software.ReleaseNumber;
import io.convoy.lab.software.ServerSoftware;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the configuration and builds the command line of one Kafka node in the lab. */
record KafkaCommandLine(NodeDescription node, LabNodeDirectory directory, ServerSoftware software) {

    private static final int HEAP_MEBIBYTES = 224;

    /**
     * Writes the node's configuration and JVM argument file, and returns its command. The argument file is needed
     * because the class path is too long for a command line.
     */
    ServerCommand prepare(List<String> archiveOptions) {
        Map<String, String> files = LabKafkaConfig.brokerFiles(node, directory);
        files.forEach((name, text) ->
                LabFiles.writeAtomically(directory.configuration().resolve(name), text));
        Optional<String> formatArguments = Optional.ofNullable(files.get("storage-format.args"));
        LabFiles.writeAtomically(javaArguments(), formatJvmArguments(archiveOptions, files));
        if (ReleaseNumber.of(node.version()).isBefore(3, 9) && Files.notExists(formatMarkerFile())) {
            formatArguments.ifPresent(this::formatInSeparateProcess);
        }
        List<String> commandLine = new ArrayList<>();
        commandLine.add("@" + javaArguments());
        commandLine.add(KafkaStarter.class.getName());
        // KafkaStarter formats the storage unless the file named by this argument exists. A broker in ZooKeeper mode
        // needs no formatting, so it is given server.properties, which always exists.
        commandLine.add((formatArguments.isPresent() ? formatMarkerFile() : serverProperties()).toString());
        commandLine.add(serverProperties().toString());
        formatArguments.ifPresent(
                arguments -> commandLine.addAll(List.of(arguments.strip().split(" ", -1))));
        return new ServerCommand(List.of(software.java().toString()), commandLine, LowMemoryJvm.ENVIRONMENT);
    }

    /** Runs the storage tool of Kafka before 3.9, which {@code KafkaStarter} cannot call because it ends the JVM. */
    private void formatInSeparateProcess(String arguments) {
        List<String> command = new ArrayList<>(List.of(
                software.java().toString(),
                "@" + javaArguments(),
                "kafka.tools.StorageTool",
                "format",
                "--ignore-formatted",
                "--config",
                serverProperties().toString()));
        command.addAll(List.of(arguments.strip().split(" ", -1)));
        try {
            Process tool = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            directory.outputLog().toFile()))
                    .start();
            if (tool.waitFor() != 0) {
                throw new LabException(
                        "Could not format the storage of " + directory.label() + ": " + directory.readLastLogLines());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw LabWaits.restoreInterruptAndWrap(e);
        }
    }

    private Path serverProperties() {
        return directory.configuration().resolve("server.properties");
    }

    /** Returns the path of the file that exists once the storage is formatted. */
    private Path formatMarkerFile() {
        return Path.of(LabKafkaConfig.logDirectories(node, directory).split(",", -1)[0])
                .resolve("meta.properties");
    }

    private Path javaArguments() {
        return directory.configuration().resolve("java.args");
    }

    private String formatJvmArguments(List<String> archiveOptions, Map<String, String> files) {
        List<String> arguments = new ArrayList<>(archiveOptions);
        arguments.addAll(LowMemoryJvm.jvmOptions(directory, HEAP_MEBIBYTES));
        arguments.addAll(PortMapping.inheritJvmOptions());
        node.settings().forEach((key, value) -> {
            if (key.startsWith("-D")) {
                arguments.add(key + "=" + value);
            }
        });
        new KafkaNodeSettings(node.settings())
                .find(KafkaNodeSettings.JMX_PORT)
                .ifPresent(port -> arguments.add("-Dconvoy.jmx=" + node.address() + ":" + port));
        arguments.addAll(LabKafkaConfig.loginOptions(files));
        arguments.addAll(LabKafkaConfig.jaasOptions(files, directory));
        arguments.add("-cp");
        arguments.add(software.jars().classPath());
        return ArgumentFile.format(arguments);
    }
}

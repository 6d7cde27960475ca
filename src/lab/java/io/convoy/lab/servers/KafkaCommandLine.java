package io.convoy.lab.servers;

import io.convoy.lab.files.ArgumentFile;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.LowMemoryJvm;
import io.convoy.lab.software.ServerSoftware;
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
        LabFiles.writeAtomically(javaArguments(), formatJvmArguments(archiveOptions));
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

    private String formatJvmArguments(List<String> archiveOptions) {
        List<String> arguments = new ArrayList<>(archiveOptions);
        arguments.addAll(LowMemoryJvm.jvmOptions(directory, HEAP_MEBIBYTES));
        node.settings().forEach((key, value) -> {
            if (key.startsWith("-D")) {
                arguments.add(key + "=" + value);
            }
        });
        new KafkaNodeSettings(node.settings())
                .find(KafkaNodeSettings.JMX_PORT)
                .ifPresent(port -> arguments.add("-Dconvoy.jmx=" + node.address() + ":" + port));
        arguments.add("-cp");
        arguments.add(software.jars().classPath());
        return ArgumentFile.format(arguments);
    }
}

package io.convoy.lab.servers;

import io.convoy.lab.files.ArgumentFile;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.files.NodeDirectory;
import io.convoy.lab.files.StoredFile;
import io.convoy.lab.software.ServerSoftware;
import io.convoy.lab.software.SmallJava;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the configuration and builds the command line of one Kafka node in the lab. */
record KafkaCommand(NodeDescription node, NodeDirectory directory, ServerSoftware software) {

    private static final int HEAP_MEBIBYTES = 224;

    /**
     * Writes the node's configuration and JVM argument file, and returns its command. The class path is too long for a
     * command line.
     */
    ServerCommand sharing(List<String> sharing) {
        Map<String, String> files = KafkaProperties.brokerFiles(node, directory);
        files.forEach(
                (name, text) -> StoredFile.replace(directory.configuration().resolve(name), text));
        Optional<String> format = Optional.ofNullable(files.get("storage-format.args"));
        StoredFile.replace(javaArguments(), arguments(sharing));
        List<String> words = new ArrayList<>();
        words.add("@" + javaArguments());
        words.add(KafkaStarter.class.getName());
        // A broker in ZooKeeper mode formats its own storage, so it is given a marker file that always exists.
        words.add((format.isPresent() ? formatted() : serverProperties()).toString());
        words.add(serverProperties().toString());
        format.ifPresent(arguments -> words.addAll(List.of(arguments.strip().split(" ", -1))));
        return new ServerCommand(List.of(software.java().toString()), words, SmallJava.ENVIRONMENT);
    }

    private Path serverProperties() {
        return directory.configuration().resolve("server.properties");
    }

    /** Returns the path of the file that exists once the storage is formatted. */
    private Path formatted() {
        return Path.of(KafkaProperties.logDirectories(node, directory).split(",", -1)[0])
                .resolve("meta.properties");
    }

    private Path javaArguments() {
        return directory.configuration().resolve("java.args");
    }

    private String arguments(List<String> sharing) {
        List<String> arguments = new ArrayList<>(sharing);
        arguments.addAll(SmallJava.options(directory, HEAP_MEBIBYTES));
        node.settings().forEach((key, value) -> {
            if (key.startsWith("-D")) {
                arguments.add(key + "=" + value);
            }
        });
        new KafkaSettings(node.settings())
                .find(KafkaSettings.JMX_PORT)
                .ifPresent(port -> arguments.add("-Dconvoy.jmx=" + node.address() + ":" + port));
        arguments.add("-cp");
        arguments.add(software.jars().classPath());
        return ArgumentFile.of(arguments);
    }
}

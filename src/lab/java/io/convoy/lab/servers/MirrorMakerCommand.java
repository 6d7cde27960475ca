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

/** Writes the configuration and builds the command line of one MirrorMaker process in the lab. */
record MirrorMakerCommand(NodeDescription node, NodeDirectory directory, ServerSoftware software) {

    private static final int HEAP_MEBIBYTES = 256;

    ServerCommand start() {
        Path properties = directory.configuration().resolve("mm2.properties");
        Path arguments = directory.configuration().resolve("java.args");
        StoredFile.replace(properties, KafkaProperties.mirrorMakerFile(node));
        StoredFile.replace(arguments, arguments());
        return new ServerCommand(
                List.of(software.java().toString()),
                List.of(
                        "@" + arguments,
                        MainStarter.class.getName(),
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        properties.toString()),
                SmallJava.ENVIRONMENT);
    }

    private String arguments() {
        List<String> arguments = new ArrayList<>(SmallJava.options(directory, HEAP_MEBIBYTES));
        arguments.add("-cp");
        arguments.add(software.jars().classPath());
        return ArgumentFile.of(arguments);
    }
}

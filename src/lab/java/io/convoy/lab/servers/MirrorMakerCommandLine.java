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

/** Writes the configuration and builds the command line of one MirrorMaker process in the lab. */
record MirrorMakerCommandLine(NodeDescription node, LabNodeDirectory directory, ServerSoftware software) {

    private static final int HEAP_MEBIBYTES = 256;

    ServerCommand prepare() {
        Path propertiesFile = directory.configuration().resolve("mm2.properties");
        Path argumentFile = directory.configuration().resolve("java.args");
        Map<String, String> files = LabKafkaConfig.mirrorMakerFiles(node);
        files.forEach((name, text) ->
                LabFiles.writeAtomically(directory.configuration().resolve(name), text));
        LabFiles.writeAtomically(argumentFile, formatJvmArguments(LabKafkaConfig.loginOptions(files)));
        return new ServerCommand(
                List.of(software.java().toString()),
                List.of(
                        "@" + argumentFile,
                        MainStarter.class.getName(),
                        "org.apache.kafka.connect.mirror.MirrorMaker",
                        propertiesFile.toString()),
                LowMemoryJvm.ENVIRONMENT);
    }

    private String formatJvmArguments(List<String> loginOptions) {
        List<String> arguments = new ArrayList<>(LowMemoryJvm.jvmOptions(directory, HEAP_MEBIBYTES));
        arguments.addAll(loginOptions);
        arguments.add("-cp");
        arguments.add(software.jars().classPath());
        return ArgumentFile.format(arguments);
    }
}

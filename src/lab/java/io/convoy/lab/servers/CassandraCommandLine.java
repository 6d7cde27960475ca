package io.convoy.lab.servers;

import io.convoy.common.process.ShortLivedJvm;
import io.convoy.lab.files.ArgumentFile;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.files.NodeDescription;
import io.convoy.lab.software.LoopbackDaemon;
import io.convoy.lab.software.LowMemoryJvm;
import io.convoy.lab.software.ServerSoftware;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the command line of one Cassandra node in the lab. */
final class CassandraCommandLine {

    private static final String MAIN_CLASS = "org.apache.cassandra.service.CassandraDaemon";

    private static final List<String> EXPORTS = List.of(
            "java.base/jdk.internal.misc",
            "java.base/jdk.internal.ref",
            "java.base/java.lang.ref",
            "java.base/sun.nio.ch",
            "java.management.rmi/com.sun.jmx.remote.internal.rmi",
            "java.rmi/sun.rmi.registry",
            "java.rmi/sun.rmi.server",
            "java.rmi/sun.rmi.transport.tcp",
            "java.sql/java.sql",
            "jdk.unsupported/sun.misc",
            "jdk.compiler/com.sun.tools.javac.file",
            "jdk.attach/sun.tools.attach");

    // The packages that Cassandra 5.0's jvm17-server.options opens, plus those that 4.1 needs on Java 17.
    private static final List<String> OPENS = List.of(
            "java.base/java.io",
            "java.base/java.lang",
            "java.base/java.lang.module",
            "java.base/java.lang.reflect",
            "java.base/java.math",
            "java.base/java.net",
            "java.base/java.nio",
            "java.base/java.util",
            "java.base/java.util.concurrent",
            "java.base/java.util.concurrent.atomic",
            "java.base/jdk.internal.loader",
            "java.base/jdk.internal.math",
            "java.base/jdk.internal.module",
            "java.base/jdk.internal.ref",
            "java.base/jdk.internal.reflect",
            "java.base/jdk.internal.util.jar",
            "java.base/sun.nio.ch",
            "java.management/com.sun.jmx.mbeanserver",
            "jdk.management/com.sun.management.internal",
            "jdk.compiler/com.sun.tools.javac");

    private CassandraCommandLine() {}

    /**
     * Writes the node's JVM argument file and returns the command that starts the node. The class path goes into that
     * file, because the process is later identified by its command line, which must therefore stay short.
     */
    static ServerCommand prepare(
            NodeDescription node, LabNodeDirectory directory, ServerSoftware software, List<String> archiveOptions) {
        LabCassandraFiles files = new LabCassandraFiles(directory);
        List<String> options = listJvmOptions(node, files, software, archiveOptions);
        List<String> arguments = new ArrayList<>();
        Map<String, String> environment = new HashMap<>(LowMemoryJvm.ENVIRONMENT);
        if (CassandraRelease.of(node.version()) == CassandraRelease.V3_11) {
            // Java 8 has no argument files.
            arguments.addAll(options);
            environment.put("CLASSPATH", software.jars().classPath());
        } else {
            EXPORTS.forEach(name -> options.add("--add-exports=" + name + "=ALL-UNNAMED"));
            OPENS.forEach(name -> options.add("--add-opens=" + name + "=ALL-UNNAMED"));
            options.addAll(List.of("-cp", software.jars().classPath()));
            LabFiles.writeAtomically(files.javaArguments(), ArgumentFile.format(options));
            arguments.add("@" + files.javaArguments());
        }
        arguments.addAll(List.of(
                LoopbackDaemon.class.getName(), node.address(), Integer.toString(LoopbackDaemon.JMX_PORT), MAIN_CLASS));
        return new ServerCommand(List.of(software.java().toString()), arguments, environment);
    }

    private static List<String> listJvmOptions(
            NodeDescription node, LabCassandraFiles files, ServerSoftware software, List<String> archiveOptions) {
        List<String> options = new ArrayList<>(archiveOptions);
        options.addAll(ShortLivedJvm.OPTIONS);
        options.addAll(lowMemoryOptions(files.directory()));
        options.addAll(agentOptions(software));
        if (!agentOptions(software).isEmpty()) {
            options.add("-XX:+AllowArchivingWithJavaAgent");
        }
        Optional.ofNullable(node.settings().get(CassandraServerKind.AGENT_SETTING))
                .ifPresent(jar -> options.add("-javaagent:" + jar));
        systemProperties(node, files).forEach(property -> options.add("-D" + property));
        return options;
    }

    /**
     * Returns the options that load jamm as a Java agent. Before 5.0, Cassandra measures objects with jamm 0.3, which
     * needs to be one.
     */
    private static List<String> agentOptions(ServerSoftware software) {
        return software.jars().jars().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("jamm-0.3"))
                .map(jar -> "-javaagent:" + jar)
                .toList();
    }

    private static List<String> lowMemoryOptions(LabNodeDirectory directory) {
        return List.of(
                "-XX:-UsePerfData",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:ErrorFile=" + directory.logs().resolve("hs_err_%p.log"),
                "-XX:MetaspaceSize=128m",
                "-Xms192m",
                "-Xmx256m");
    }

    private static List<String> systemProperties(NodeDescription node, LabCassandraFiles files) {
        LabNodeDirectory directory = files.directory();
        Stream<String> labProperties = Stream.of(
                "java.net.preferIPv4Stack=true",
                "jdk.attach.allowAttachSelf=true",
                "io.netty.tryReflectionSetAccessible=true",
                "java.io.tmpdir=" + directory.data(),
                "cassandra.storagedir=" + directory.data(),
                "cassandra.logdir=" + directory.logs(),
                "cassandra.config=" + toFileUri(files.yaml()),
                "cassandra-rackdc.properties=" + toFileUri(files.rackdc()),
                "logback.configurationFile=" + files.logback(),
                "cassandra-foreground=yes",
                "cassandra.skip_wait_for_gossip_to_settle=0",
                // Cassandra 3.11 lacks the next property, so it needs a longer ring delay.
                "cassandra.ring_delay_ms="
                        + (CassandraRelease.of(node.version()) == CassandraRelease.V3_11 ? 6000 : 2000),
                // Gossip evicts a silent peer that is still starting after a fraction of the quarantine delay. That
                // delay defaults to twice the ring delay, which here would evict the peer after one second. The peer
                // would then lose its recorded messaging version and receive no more schema changes.
                "cassandra.gossip_quarantine_delay_ms=20000",
                "cassandra.superuser_setup_delay_ms=0",
                "cassandra.consistent.rangemovement=false",
                // Measure the memtable row overhead with fewer rows, because the default measurement adds three seconds
                // to each start.
                "cassandra.memtable_row_overhead_computation_step=100",
                // This is how often a background thread reads the clock. The default is every 2 ms.
                "cassandra.approximate_time_precision_ms=50",
                // Use the lowest bcrypt cost, because checking a password at the default cost takes 100 ms per
                // connection.
                "cassandra.auth_bcrypt_gensalt_log2_rounds=4",
                // The lab kills processes, but the machine never loses power, so fsync is unnecessary.
                "cassandra.skip_sync=true",
                "cassandra.shutdown_announce_in_ms=100",
                "cassandra.batchlog.replay_timeout_in_ms=1000");
        Stream<String> nodeProperties = node.settings().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("-D"))
                .map(entry -> entry.getKey().substring(2) + "=" + entry.getValue());
        return Stream.concat(labProperties, nodeProperties).toList();
    }

    private static URI toFileUri(Path file) {
        // Cassandra's loader for rackdc properties requires file:/// and rejects file:/.
        return URI.create("file://" + file.toUri().getRawPath());
    }
}

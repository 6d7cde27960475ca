package io.convoy.lab.k8ssandra;

import io.convoy.inventory.model.Endpoint;
import io.convoy.lab.files.LabFiles;
import io.convoy.lab.files.LoopbackAddresses;
import io.convoy.lab.kubernetes.OwnedProcess;
import io.convoy.lab.management.ManagementApi;
import io.convoy.lab.servers.CassandraServerKind;
import io.convoy.lab.software.ServerJava;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;

/**
 * The real Management API: its server as a process, and its agent inside the node. The server starts Cassandra by running
 * {@code bin/cassandra}, which here only leaves a file that tells the kubelet to start the node.
 */
final class RealManagementApi implements ManagementApi {

    private static final String START_FILE = "start";

    private final String address;
    private final Path agent;
    private final Path home;
    private final OwnedProcess process;

    RealManagementApi(RealOperators programs, String address, Path logs) {
        this.address = address;
        this.agent = programs.managementAgent();
        this.home = createHome(address);
        this.process = OwnedProcess.start(
                logs.resolve("management-api.log"),
                List.of(
                        "env",
                        "PATH=" + home.resolve("bin") + ":/usr/bin:/bin",
                        "MGMT_API_LOG_DIR=" + logs,
                        ServerJava.find().toString(),
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        programs.managementServer().toString(),
                        "--db-home",
                        home.toString(),
                        "--db-socket",
                        home.resolve("socket").toString(),
                        "--host",
                        "tcp://" + address + ":" + PORT,
                        "--explicit-start",
                        "true",
                        "--no-keep-alive",
                        "true"));
    }

    private static Path createHome(String address) {
        try {
            // The path of a Unix socket is limited to about 100 bytes, so the lab's own directory may be too deep.
            Path home = Files.createTempDirectory("convoy-management");
            Path script = home.resolve("bin").resolve("cassandra");
            LabFiles.writeAtomically(script, """
                    #!/bin/sh
                    [ "$1" = -v ] && exec echo lab
                    touch "$(dirname "$0")/../%s"
                    """.formatted(START_FILE));
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
            // Without an address, the agent serves metrics on every interface.
            LabFiles.writeAtomically(home.resolve("metrics.yaml"), "endpoint: {address: " + address + "}");
            return home;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isListening() {
        return LoopbackAddresses.isListening(new Endpoint(address, PORT));
    }

    @Override
    public boolean isStartRequested() {
        return Files.exists(home.resolve(START_FILE));
    }

    @Override
    public Map<String, String> nodeSettings() {
        return Map.of(
                CassandraServerKind.AGENT_SETTING,
                agent.toString(),
                "-Ddb.unix_socket_file",
                home.resolve("socket").toString(),
                "-Dcassandra.skip_default_role_setup",
                "true",
                "-Dcollector-config-path",
                home.resolve("metrics.yaml").toString());
    }

    @Override
    public void close() {
        process.close();
        LabFiles.deleteTree(home);
    }
}

package io.convoy.lab.software;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.inventory.model.Endpoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortMappingTest {

    @Test
    void twoServersWithOnePortListenOnTheFirstLoopbackAddressAndAreReachedAtTheirOwn(@TempDir Path directory)
            throws Exception {
        LabHome home = new LabHome(directory.resolve("my cache"));
        List<Endpoint> endpoints = List.of(new Endpoint("127.95.1.1", 9092), new Endpoint("127.95.1.2", 9092));
        Path jar = LauncherJar.findOrCreate(home, TwoServers.class, ServerJava.DEFAULT_VERSION);
        ProcessBuilder java =
                new ProcessBuilder(ServerJava.find(Runtime.version().feature()).toString());
        java.command().addAll(PortMapping.createJvmOptions(home, directory, endpoints));
        java.command().addAll(List.of("-cp", jar.toString(), TwoServers.class.getName()));

        Process process = java.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output).contains("channel: /127.0.0.1:", "socket: /127.0.0.1:");
    }
}

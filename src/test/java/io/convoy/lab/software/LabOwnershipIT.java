package io.convoy.lab.software;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.lab.files.LabFiles;
import io.convoy.lab.nodes.KillableLabOwner;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabProvisioner;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cassandra")
@Tag("release")
class LabOwnershipIT {

    private static final Path ROOT = Path.of("target", "lab-abandoned");

    @Test
    void aNodeOutlivesItsKilledOwnerAndIsEndedByTheNext() throws IOException {
        NodeOrder order = KillableLabOwner.LAYOUT.orders().get(0);
        LabProvisioner onlooker = new LabProvisioner(LabHome.standard(), ROOT);
        ProvisionState present = new ProvisionState.Present("127.12.1.1");
        LabFiles.deleteTree(ROOT);

        Process owner = abandoningOwner();
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> {
                    assertThat(owner.isAlive()).isTrue();
                    return onlooker.readState(order).equals(present);
                });
        owner.destroyForcibly().onExit().join();

        assertThat(onlooker.readState(order)).isEqualTo(present);
        Lab.open(LabHome.standard(), Path.of("target", "lab-of-the-next")).close();
        assertThat(onlooker.readState(order)).isEqualTo(new ProvisionState.Stopped("127.12.1.1"));
    }

    private static Process abandoningOwner() throws IOException {
        return new ProcessBuilder(
                        ServerJava.find().toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        KillableLabOwner.class.getName(),
                        ROOT.toString())
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "abandoning-owner.log").toFile())
                .start();
    }
}

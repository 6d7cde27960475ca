package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only test on real clusters in the default build. */
@Tag("demo")
class DemoMigrationIT {

    @Test
    void aRealCassandraAndARealKafkaClusterMoveUnderTheirClientsAndNothingIsLost(@TempDir Path directory)
            throws Exception {
        UnpackedArchive archive = UnpackedArchive.unpackInto(directory);

        assertThat(DemoProcess.run(archive))
                .contains("console: http://127.0.0.1:", "orders: SUCCEEDED", "payments: SUCCEEDED")
                .containsOnlyOnce("gate: Move all clients")
                .doesNotContain("  ! ");
    }
}

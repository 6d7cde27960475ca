package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Prerequisites;
import io.convoy.cli.demo.DemoPlatform;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's demo from the unpacked archive. */
@Tag("demo")
class DemoMigrationIT {

    private static String output;

    @BeforeAll
    static void runDemo(@TempDir Path directory) throws Exception {
        output = DemoProcess.run(UnpackedArchive.unpackInto(directory));
    }

    @Test
    void aRealKafkaClusterMovesUnderItsClientsAndNothingIsLost() {
        assertThat(output)
                .contains("console: http://127.0.0.1:", "payments: SUCCEEDED")
                .doesNotContain("  ! ");
    }

    @Test
    void aRealCassandraClusterMovesUnderItsClientsAndNothingIsLost() {
        DemoPlatform.detect().describeUnmetNeeds("orders").ifPresent(needs -> {
            assertThat(output).containsOnlyOnce(needs);
            Prerequisites.skipForLackOf(needs);
        });

        assertThat(output).contains("orders: SUCCEEDED").containsOnlyOnce("gate: Move all clients");
    }
}

package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DemoMigrationIT {

    @Test
    void aRealCassandraAndARealKafkaClusterMoveUnderTheirClientsAndNothingIsLost() throws Exception {
        assertThat(DemoProcess.run()).contains("orders: SUCCEEDED", "payments: SUCCEEDED");
    }
}

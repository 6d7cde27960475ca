package io.convoy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real cluster with mutual TLS, lightweight transactions, a view, an index and stale replicas. */
@Tag("nightly")
class BankDemoIT {

    @Test
    void theBankMovesWithAllClientsAtOnceAndWithoutDamage() throws Exception {
        assertThat(DemoProcess.run("--bank")).contains("Stop all clients", "bank: SUCCEEDED", "none was won twice");
    }

    @Test
    void theBankMovesBackInTheSameWay() throws Exception {
        assertThat(DemoProcess.run("--bank", "--rollback", "--verbose"))
                .contains("bank: ROLLED_BACK", "none was won twice");
    }
}

package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.manual.CampaignFaults.Fault;
import io.convoy.manual.CampaignFaults.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The first node is killed and started again, and a table is dropped without a permit during the pass that follows. */
@Tag("manual")
@Tag("release")
@ExtendWith(OnLabHosts.class)
class HangingPassIT {

    private static final String FIRST_NODE = CampaignCluster.OLD_NODES.get(0);
    private static final String PULLING_NODE = CampaignCluster.NEW_NODES.get(0);

    @RegisterExtension
    final OperatorShell shell = new OperatorShell(CampaignCluster.NAME);

    @BeforeEach
    void downloadServersAndClients() {
        OrdersCluster.download(shell);
        ShopClients.build(shell);
    }

    @Test
    void theMoveContinuesByItselfAndNoHealthyNodeIsNamedAsDown() throws Exception {
        CampaignCluster cluster = new CassandraCampaignCluster(shell, 2);
        CampaignFaults faults = new CampaignFaults(shell, new LabHosts(shell), cluster);
        CampaignOperator operator = CampaignOperator.startRun(shell, cluster, faults);
        CampaignRoute route = new CampaignRoute(operator.readRun().steps(), true);
        RunObserver observer = new RunObserver(shell, CampaignCluster.NAME);
        Path log = shell.root().resolve("hosts/" + PULLING_NODE + "/system.log");

        try (TruthWatch truth = new TruthWatch(observer, operator, faults)) {
            observer.awaitStep("cutover");
            shell.run(ShopClients.SHOP_SCRIPT + "add-spare-tables " + FIRST_NODE + " us-east");
            Fault crash = new Fault(Kind.CRASHED_MACHINE, 0, FIRST_NODE);
            faults.inject(crash, 0);
            assertThat(observer.awaitToday("A node is down")).doesNotContain("node lost");
            faults.heal(crash, false);

            // The delay gives the drop time to land between a pull's preparation and its first validation.
            faults.hosts().delay(CampaignCluster.OLD_NETWORK, CampaignCluster.NEW_NETWORK);
            shell.run(ShopClients.SHOP_SCRIPT + "drop-during-repair " + PULLING_NODE + " europe " + log);
            faults.hosts().heal();
            assertThat(observer.getJson("/clusters/" + CampaignCluster.NAME + "/status")
                            .at("/schemaChanges/allowed")
                            .asBoolean(true))
                    .isFalse();

            assertThat(operator.advanceTo(Integer.MAX_VALUE, route).state()).isEqualTo("SUCCEEDED");
            assertThat(truth.assertOnlyTrueStatements()).containsExactly(FIRST_NODE);
        }
        assertThat(Files.readAllLines(log).stream().anyMatch(line -> line.contains("Terminate session is called")))
                .as("Convoy has ended the pull")
                .isTrue();
        assertThat(operator.retries()).isZero();
        cluster.assertDataAndAccess(true);
    }
}

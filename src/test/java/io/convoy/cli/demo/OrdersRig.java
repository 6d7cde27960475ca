package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.ByteSize;
import io.convoy.lab.cassandraclients.DropReport;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.TestLab;
import io.convoy.lab.software.LabHome;
import io.convoy.lab.witness.WitnessReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The real Cassandra cluster of {@code inventory/demo.yaml}, clients that write, read and drop tables, and a whole Convoy. */
record OrdersRig(Lab lab, TestConvoy convoy, DemoClients clients) implements AutoCloseable {

    static OrdersRig start(String directory, ByteSize data) throws IOException {
        DemoPlace place = new DemoPlace(Path.of("target", directory).toAbsolutePath());
        TestLab.rest();
        place.forgetServer();
        Lab lab = Lab.open(LabHome.standard(), place.lab());
        lab.clear();
        DemoSource source = new DemoSource(lab);
        CompletableFuture<TestConvoy> starting = CompletableFuture.supplyAsync(() -> new TestConvoy(
                place,
                DemoSource.CLUSTER,
                Map.of("ORDERS_CQL", DemoSource.operatorSecret(), "CONVOY_CASSANDRA_PASSWORD", "only-for-this-test")));
        source.start();
        source.fill(data);
        TestConvoy convoy = starting.join();
        convoy.importInventory(Path.of("inventory", "demo.yaml"));
        return new OrdersRig(lab, convoy, DemoSource.clients(convoy.client()));
    }

    /** A job that changes the schema just now is in the way of a plan, and gone a moment later. */
    JsonNode unblockedPlan() {
        return await().atMost(Duration.ofMinutes(3)).until(convoy::plan, OrdersRig::canBeApproved);
    }

    static boolean canBeApproved(JsonNode plan) {
        return TestConvoy.items(plan.at("/plan/findings"))
                .noneMatch(finding -> finding.path("severity").asText().equals("BLOCKER"));
    }

    void nothingWasLostAndNobodyWasRefused() {
        WitnessReport report = clients.witnessReport(DemoSource.newAddresses());
        DropReport drops = clients.drops();

        assertThat(report.acknowledged()).isPositive();
        assertThat(report.lost() + report.unreadable() + report.missedReads()).isZero();
        assertThat(report.missingByNode())
                .containsOnlyKeys(DemoSource.newAddresses())
                .allSatisfy((node, missing) -> assertThat(missing).as(node).isZero());
        assertThat(drops.done()).as(drops.text()).isPositive();
        assertThat(drops.refused()).as(drops.text()).isZero();
    }

    @Override
    public void close() {
        clients.close();
        convoy.close();
        lab.close();
    }
}

package io.convoy.migration.execution.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.program.cost.TestPrices;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GateHandlerTest {
    private static final String INVENTORY = """
    apiVersion: convoy/v1
    kind: Inventory
    fleet: test
    clusters:
      - name: bus
        kind: kafka
        version: 3.9.2
        datacenters: [{name: old, provider: lab, region: loopback, racks: [{name: r1, nodes: 3}]}]
        target: {strategy: pretend, waivers: [{name: "%s", reason: tested}]}
    """;

    @Test
    void theInventoryConfirmsOnlyTheGateOfTheNewBrokers() throws IOException {
        assertThat(poll("057-confirm-new-brokers", "gate:confirm-new-brokers")).isInstanceOf(Outcome.Done.class);
        assertThat(poll("057-confirm-new-brokers", "client:batch")).isInstanceOf(Outcome.Blocked.class);
        assertThat(poll("090-cutover", "gate:confirm-new-brokers")).isInstanceOf(Outcome.Blocked.class);
        assertThatThrownBy(() -> poll("090-cutover", "gate:cutover")).isInstanceOf(Refusal.class);
    }

    @Test
    void thePointOfNoReturnCanBeWaivedOnlyWithKeptDataAndAQuietDay() throws IOException {
        assertThat(readWaits("keepOldData: 7d, clientsQuiet: 24h").waivesPointOfNoReturn())
                .isTrue();
        for (String keys : List.of("keepOldData: 7d", "clientsQuiet: 25h", "keepOldData: 7d, clientsQuiet: 23h")) {
            assertThatThrownBy(() -> readWaits(keys)).isInstanceOf(Refusal.class);
        }
    }

    @Test
    void aGateAndThePointOfNoReturnShowTheirBriefingAndKeepItAsEvidence() {
        RunNotes notes = JsonNotes.empty();
        new GateBriefing(List.of("A node was lost")).saveTo(notes, "ask", "data");

        for (Optional<String> answer : List.of(Optional.<String>empty(), Optional.of("yes"))) {
            StepContext context = new StepContext(
                    StepDriver.RUN,
                    new StepId("010-ask"),
                    RunState.Direction.FORWARD,
                    TestClusters.orders(),
                    1,
                    Instant.EPOCH,
                    Instant.EPOCH,
                    answer,
                    notes);
            assertThat(List.of(
                            new GateHandler().advance(new GeneralStep.Gate("Ready?"), context),
                            new PointOfNoReturnHandler().advance(new GeneralStep.PointOfNoReturn("Sure?"), context)))
                    .allSatisfy(outcome -> assertThat(outcome).asString().contains("A node was lost"));
        }
    }

    private static Outcome poll(String step, String waiver) throws IOException {
        Cluster cluster = TestPrices.read(INVENTORY.formatted(waiver).getBytes(StandardCharsets.UTF_8))
                .get(0);
        return new GateHandler()
                .advance(
                        new GeneralStep.Gate("Ready?"),
                        new StepContext(
                                StepDriver.RUN,
                                new StepId(step),
                                RunState.Direction.FORWARD,
                                cluster,
                                1,
                                Instant.EPOCH,
                                Instant.EPOCH,
                                Optional.empty(),
                                JsonNotes.empty()));
    }

    private static GateWaits readWaits(String keys) throws IOException {
        return GateWaits.of(TestPrices.read(INVENTORY
                        .formatted("gate:point-of-no-return")
                        .replace("waivers:", keys + ", waivers:")
                        .getBytes(StandardCharsets.UTF_8))
                .get(0));
    }
}

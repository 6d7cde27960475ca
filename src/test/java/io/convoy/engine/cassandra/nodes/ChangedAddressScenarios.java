package io.convoy.engine.cassandra.nodes;

import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.NEW;
import static io.convoy.engine.cassandra.nodes.DatacenterMoveRig.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.engine.cassandra.connection.RebuildStreams;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.lab.cassandraclients.TestJmx;
import io.convoy.lab.files.LabNodeDirectory;
import io.convoy.lab.nodes.LabNode;
import io.convoy.lab.nodes.TestLab;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.CassandraStep.JoinDatacenter;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.provision.NodeOrder;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Scenarios in which a new node restarts with its data at another address, as a rescheduled pod does. */
final class ChangedAddressScenarios {

    private final DatacenterMoveRig move;
    private final CassandraRig rig;

    ChangedAddressScenarios(DatacenterMoveRig move) {
        this.move = move;
        this.rig = move.rig();
    }

    /** Each step is polled once more after its end. It ends again at once only if it has kept its progress. */
    void changeAnAddressAfterTheRebuildAndTheComparison() throws IOException {
        String original = move.newAddresses().get(0);
        RebuildDatacenter rebuild = DatacenterMoveRig.rebuildStep("bulk");
        rig.completeStep(move.createRebuildHandler(), rebuild);
        restartFirstNodeAt("127.11.3.9");
        assertThat(rig.continueUntil(move.createRebuildHandler(), rebuild, outcome -> true))
                .isInstanceOf(Outcome.Done.class);
        assertThat(new RebuildStreams(rig, "127.11.3.9").listAll()).isEmpty();

        VerifyDatacenter verify = new VerifyDatacenter(NEW, OLD, List.of("bulk"));
        VerifyDatacenterHandler handler = new VerifyDatacenterHandler(rig.connections());
        rig.completeStep(handler, verify);
        restartFirstNodeAt(original);
        assertThat(rig.continueUntil(handler, verify, outcome -> true)).isInstanceOf(Outcome.Done.class);
    }

    private void restartFirstNodeAt(String address) throws IOException {
        List<NodeOrder> orders = new ArrayList<>(TestLab.ordersInOneRack(NEW, DatacenterMoveRig.RACK));
        NodeOrder first = orders.get(0);
        orders.set(
                0,
                new NodeOrder(
                        first.cluster(),
                        first.node(),
                        first.placement(),
                        Optional.of(address),
                        first.software(),
                        first.version(),
                        first.settings()));
        String formerAddress = move.newAddresses().get(0);
        TestJmx.flushSchema(formerAddress);
        LabNode node = move.target().nodes().get(0);
        node.stop();
        // The lab keeps a node's address for as long as it has a description.
        Files.delete(new LabNodeDirectory(node.configurationDirectory().resolve("..")).descriptionFile());
        move.startTarget(orders);
        // Another rig keeps the memory of the step under test.
        try (CassandraRig observer = new CassandraRig(TestLab.CLUSTER, move.oldAddresses())) {
            observer.completeStep(
                    new JoinDatacenterHandler(observer.connections()),
                    new JoinDatacenter(NEW, Map.of(DatacenterMoveRig.RACK, 3)));
        }
        // If the node returns sooner, a former address can stay in gossip and disturb the later scenarios.
        await().atMost(Duration.ofMinutes(5)).untilAsserted(() -> assertThat(
                        Stream.concat(move.oldAddresses().stream(), move.newAddresses().stream()))
                .noneMatch(member -> TestJmx.readGossip(member).contains("/" + formerAddress + "\n")));
    }
}

package io.convoy.engine.kafka.zookeeper;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.StepId;
import io.convoy.engine.kafka.connection.KafkaConnections;
import io.convoy.engine.kafka.connection.UnusedConnections;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.engine.kafka.zookeeper.ForkMetadataHandler.ForkProgress;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.execution.store.JsonStepMemory;
import io.convoy.migration.plan.model.KafkaStep.ForkMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.PortProbe;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.files.NodeFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The fork of a single server by an operator, from the moment at which the old configuration has stopped serving. */
class ManualForkTest {

    private static final Instant START = Instant.parse("2026-11-20T12:00:00Z");
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";

    private final KafkaConnections connections = UnusedConnections.create();
    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final PlannedServer server = new PlannedServer(4, "zookeeper-4", "127.0.0.1:" + socket.getLocalPort());
    private final ForkMetadata step = new ForkMetadata(
            "new",
            "3.5.9",
            List.of(server),
            Map.of("server.4", "127.0.0.1:2888:3888:participant;" + server.endpoint()),
            server.endpoint(),
            List.of(3));

    private final RunNotes notes = JsonNotes.empty();
    private volatile Map<String, String> answers = Map.of();
    private ProvisionState state = new ProvisionState.Present("127.0.0.1");
    private StepMemory<ForkProgress> memory = new StepMemory<>(Optional.empty());

    ManualForkTest() throws IOException {}

    @BeforeEach
    void answerFourLetterCommands() {
        new Thread(() -> {
                    while (!socket.isClosed()) {
                        try (Socket client = socket.accept()) {
                            String command = new String(client.getInputStream().readNBytes(4), US_ASCII);
                            client.getOutputStream()
                                    .write(answers.getOrDefault(command, NOT_SERVING)
                                            .getBytes(US_ASCII));
                        } catch (IOException e) {
                            // The test has closed the socket.
                        }
                    }
                })
                .start();
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
    }

    @Test
    void passesTheProvisionersInstructionOnAndSaysWhichLinesGo() {
        state = new ProvisionState.Stopped("127.0.0.1");

        assertThat(instructions(advance(0)))
                .contains("Reconfigure zookeeper-4", "DIR/zookeeper-4/130-fork-zookeeper/zoo.cfg")
                .contains("server lines", "peerType", "zoo.cfg.dynamic*");
    }

    @Test
    void doesNotStopAServerAgainThatTheOperatorRestartedBetweenTwoPolls() {
        memory = new StepMemory<>(
                Optional.of(new ForkProgress(Set.of(), Optional.of(4), Optional.empty(), Optional.empty())));

        assertThat(advance(0)).isInstanceOf(Outcome.Waiting.class);
        assertThat(advance(29)).isInstanceOf(Outcome.Waiting.class);
        assertThat(instructions(advance(30))).contains("found no leader", "old server lines");
    }

    @Test
    void anAnchorThatWasDeletedIsNotStartedWithItsEmptyDisk() {
        for (ProvisionState next : List.of(
                new ProvisionState.Absent(),
                new ProvisionState.Stopped("127.0.0.1"),
                new ProvisionState.Present("127.0.0.1"))) {
            state = next;

            assertThat(advance(0))
                    .isInstanceOf(Outcome.Blocked.class)
                    .asString()
                    .contains("zookeeper-4 has lost its data");
        }
    }

    @Test
    void namesAServerThatStillCountsTheOldServersAmongItsMembers() {
        answers = Map.of(
                "srvr", "Mode: follower\n",
                "conf", "server.1=10.0.0.1:2888:3888:participant\nserver.4=127.0.0.1:2888:3888:participant\n");

        assertThat(instructions(advance(0))).contains("zookeeper-4 came back with the old members");
    }

    @Test
    void theOrderOfAPlanOfAnEarlierReleaseGivesACompleteFile() {
        assertThat(new ForkOrders().findReconfiguration(step)).isPresent();
        Map<String, String> files =
                NodeFiles.render(ForkOrders.buildOrder(PaymentsClusterFixture.cluster(), step, server));

        assertThat(files).containsEntry("myid", "4\n");
        assertThat(files.get("zoo.cfg"))
                .contains(
                        "tickTime=2000", "dataDir=", "standaloneEnabled=false", "4lw.commands.whitelist=conf,mntr,srvr")
                .doesNotContain("peerType", "node.id");
    }

    @Test
    void aRefusalCountsAtOnceAfterTheRequestToStopButNotAfterSilence() {
        createStopCheck(0, PortProbe.PortState.OPEN).recordStopRequest(server);
        assertThat(checkStop(1, PortProbe.PortState.REFUSED)).isEmpty();

        assertThat(checkStop(2, PortProbe.PortState.NO_ANSWER)).isPresent();
        assertThat(checkStop(600, PortProbe.PortState.REFUSED)).isPresent();
        assertThat(checkStop(719, PortProbe.PortState.REFUSED)).isPresent();
        assertThat(checkStop(720, PortProbe.PortState.REFUSED)).isEmpty();
    }

    @Test
    void aSilentMachineCountsAsStoppedOnlyIfItIsWaived() {
        List<StepObjection> objections = StepObjections.listIn(
                checkStop(0, PortProbe.PortState.NO_ANSWER).orElseThrow());
        assertThat(objections).extracting(StepObjection::name).containsExactly("machine:zookeeper-4");
        assertThat(checkStop(3600, PortProbe.PortState.NO_ANSWER)).isPresent();

        Waiver.save(notes, new Waiver(objections.get(0), "its container is stopped", "ann", START));
        assertThat(checkStop(3601, PortProbe.PortState.NO_ANSWER)).isEmpty();
    }

    @Test
    void continuesWithTheMemoryOfAnEarlierRelease() {
        memory = new JsonStepMemory(Optional.of("{\"servers\":[4]}"))
                .deserialize(ForkProgress.class)
                .orElseThrow();

        assertThat(advance(0)).isInstanceOf(Outcome.Waiting.class);
        assertThat(memory.get())
                .contains(new ForkProgress(Set.of(4), Optional.empty(), Optional.of(START), Optional.empty()));
    }

    private static String instructions(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.NeedsOperator.class);
        Outcome.NeedsOperator waiting = (Outcome.NeedsOperator) outcome;
        return waiting.progress().detail() + waiting.request().instructions();
    }

    private Optional<Outcome> checkStop(int second, PortProbe.PortState port) {
        return createStopCheck(second, port).check(List.of(server));
    }

    private StoppedServerCheck createStopCheck(int second, PortProbe.PortState portState) {
        return new StoppedServerCheck((address, port) -> portState, createContext(second));
    }

    private StepContext createContext(int second) {
        return new StepContext(
                StepDriver.RUN,
                new StepId("130-fork-zookeeper"),
                RunState.Direction.FORWARD,
                PaymentsClusterFixture.cluster(),
                1,
                START.plusSeconds(second),
                START,
                Optional.empty(),
                notes);
    }

    private Outcome advance(int second) {
        return new ForkMetadataHandler(
                        cluster -> new ByHand(), connections, (address, port) -> PortProbe.PortState.REFUSED)
                .advance(step, createContext(second), memory);
    }

    private final class ByHand implements Provisioner {
        @Override
        public ProvisionState readState(NodeOrder order) {
            return state;
        }

        @Override
        public ProvisionState provide(NodeOrder order) {
            return ask("Start", order);
        }

        @Override
        public ProvisionState reconfigure(NodeOrder order) {
            return ask("Reconfigure", order);
        }

        @Override
        public ProvisionState stop(NodeOrder order) {
            return ask("Stop", order);
        }

        @Override
        public ProvisionState retireUnchecked(NodeOrder order) {
            return ask("Delete", order);
        }

        private ProvisionState ask(String verb, NodeOrder order) {
            return new ProvisionState.ActionRequired(verb + " " + order.node(), false);
        }
    }
}

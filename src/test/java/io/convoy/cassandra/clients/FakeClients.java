package io.convoy.cassandra.clients;

import io.convoy.base.StepId;
import io.convoy.cassandra.model.ClientName;
import io.convoy.cassandra.model.TestClusters;
import io.convoy.cassandra.planning.AddDatacenterPlanBuilder;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.RunNotes;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.notes.Waiver;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepDriver;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.store.JsonStepMemory;
import io.convoy.execution.store.JsonNotes;
import io.convoy.inventory.model.Cluster;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Replication;
import io.convoy.plan.model.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A fake client sampler with one node per datacenter, whose clients and counters the test sets. It also provides the
 * clock and notes for a run of the real plan.
 */
final class FakeClients implements ClientSampler {

    static final String OLD = "dc_old";
    static final String NEW = "dc_new";
    static final String GOCQL = "github.com/apache/cassandra-gocql-driver v1.7.0";
    static final String JAVA = "Apache Cassandra Java Driver 4.19.3";

    private static final ChangePlan PLAN = new AddDatacenterPlanBuilder(TestClusters.POLICY)
            .buildPlan("lab", TestClusters.orders(), Optional.of(TestClusters.ring()));

    final FakeNode oldNode = new FakeNode();
    final FakeNode newNode = new FakeNode();
    final RunNotes notes = JsonNotes.empty();
    Replication replication = TestClusters.perDatacenter(OLD, 3, NEW, 3);
    Optional<String> memory = Optional.empty();

    private RunState.Direction direction = RunState.Direction.FORWARD;
    private Instant now = Instant.parse("2026-11-20T12:00:00Z");

    static final class FakeNode {

        final Map<String, Long> reads = new HashMap<>();
        final Map<String, Long> scans = new HashMap<>();
        final Map<String, Long> writes = new HashMap<>();
        final Map<String, Long> prepares = new HashMap<>();
        final Map<String, ConnectedClient> clients = new TreeMap<>();
        long conditionalWrites;
        long startMillis;
        Optional<String> failure = Optional.empty();
        boolean isDown;

        /** Connects the client if it is not connected, and counts its messages. */
        void receive(String role, String driver, long messages) {
            String name = ClientName.of(role, driver, "");
            long earlier = Optional.ofNullable(clients.get(name))
                    .map(ConnectedClient::messages)
                    .orElse(0L);
            clients.put(
                    name,
                    new ConnectedClient(
                            name, driver, List.of("10.0.0.7"), 1, earlier + messages, role.equals("reaper")));
        }

        void serveReads(String role, String driver, long count) {
            receive(role, driver, count);
            read(count);
        }

        void read(long count) {
            reads.merge("shop.orders", count, Long::sum);
        }

        void write() {
            writes.merge("shop.orders", 1L, Long::sum);
        }

        void scan() {
            scans.merge("shop.orders", 1L, Long::sum);
        }
    }

    @Override
    public ClientSample sampleDatacenter(Cluster cluster, String datacenter, Instant taken) {
        FakeNode node = datacenter.equals(OLD) ? oldNode : newNode;
        if (node.failure.isPresent()) {
            return new ClientSample(
                    taken, Map.of(), Map.of("n1", node.failure.get()), node.isDown ? Set.of("n1") : Set.of());
        }
        NodeSample sample = new NodeSample(
                taken,
                node.startMillis,
                node.reads,
                node.scans,
                node.writes,
                node.conditionalWrites,
                node.prepares,
                List.copyOf(node.clients.values()));
        return new ClientSample(taken, Map.of("n1", sample), Map.of(), Set.of());
    }

    @Override
    public List<ConnectedClient> listClientsOutside(Cluster cluster, String datacenter) {
        return List.copyOf((datacenter.equals(OLD) ? newNode : oldNode).clients.values());
    }

    @Override
    public Optional<Replication> findReplication(Cluster cluster, String keyspace) {
        return Optional.of(replication);
    }

    void turnBack() {
        direction = RunState.Direction.BACK;
    }

    /** Advances the clock and returns the context of the next poll. */
    StepContext after(long seconds) {
        now = now.plusSeconds(seconds);
        return new StepContext(
                StepDriver.RUN,
                new StepId("step"),
                direction,
                TestClusters.orders(),
                1,
                now,
                now,
                Optional.empty(),
                notes);
    }

    /** Returns the position of the step whose id has the given suffix. */
    Position at(String word) {
        int index = IntStream.range(0, PLAN.steps().size())
                .filter(i -> PLAN.steps().get(i).id().value().endsWith("-" + word))
                .findFirst()
                .orElseThrow();
        return new Position(PLAN, index, direction);
    }

    Step step(String word) {
        PlannedStep planned = PLAN.steps().get(at(word).step());
        return direction == RunState.Direction.FORWARD
                ? planned.apply()
                : planned.undo().step().orElseThrow();
    }

    <S extends Step, M extends Record> Outcome poll(StepHandler<S, M> handler, S step, long afterSeconds) {
        JsonStepMemory known = new JsonStepMemory(memory);
        Outcome outcome = handler.advance(
                step, after(afterSeconds), known.deserialize(handler.memoryType()).orElseThrow());
        memory = outcome instanceof Outcome.Done ? Optional.empty() : known.currentJson();
        return outcome;
    }

    void waive(Outcome outcome) {
        StepObjections.listIn(outcome)
                .forEach(objection -> Waiver.save(notes, new Waiver(objection, "test", "ann", now)));
    }

    static List<String> objectionNames(Outcome outcome) {
        return StepObjections.listIn(outcome).stream().map(StepObjection::name).toList();
    }
}

package io.convoy.engine.cassandra.guards;

import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.verify.Pulls;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.engine.cassandra.verify.SampleMemory;
import io.convoy.engine.cassandra.verify.VerifyDatacenterHandler;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.guard.ClientGates;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.migration.plan.model.Replication;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** One run that moves one keyspace between real datacenters. It polls steps behind their preparations, proofs and guards. */
public final class KeyspaceMove {

    /** The steps of the plan, in their order. */
    public enum Phase {
        REPLICATE,
        SAMPLE,
        CATCH_UP,
        CUTOVER,
        LAST_PASS,
        POINT_OF_NO_RETURN,
        WITHDRAWAL
    }

    private final CassandraRig rig;
    private final Optional<FastClock> clock;
    private final StepDriver driver;
    private final TableReset tableReset;
    private final GuardClusterAccess clusterAccess;
    private final ChangePlan plan;
    private boolean hasGateOpened;

    private KeyspaceMove(
            CassandraRig rig, VerifyDatacenter sample, Optional<FastClock> clock, StepDriver.PollLimits limits) {
        this.rig = rig;
        this.clock = clock;
        this.driver = new StepDriver(rig.cluster(), limits, UnreachableException.class::isInstance);
        InMemoryLeases leases = new InMemoryLeases();
        GateHistory gates = context -> hasGateOpened;
        this.tableReset = new TableReset(rig.connections(), new WithdrawnReplicas(leases), gates);
        this.clusterAccess = new LiveGuardClusterAccess(
                rig.connections(),
                new Pulls(rig.connections(), new RebuildStreamThrottle(leases, rig.connections())),
                tableReset,
                gates,
                new RepairKeyspaceHandler(rig.connections()),
                run -> Integer.MAX_VALUE);
        GuardClusterAccess.ReplicaLayout layout = clusterAccess.readReplicaLayout(rig.cluster());
        this.plan = buildPlan(rig, draftSteps(sample, layout));
        LossLog.begin(
                driver.notes(),
                clusterAccess.readHintLossSnapshot(rig.cluster(), layout.ring().addresses(), Instant.now()),
                layout.ring());
    }

    /** Begins a run in real time. The sample names the keyspace, which both datacenters must replicate. */
    public static KeyspaceMove begin(CassandraRig rig, VerifyDatacenter sample) {
        return new KeyspaceMove(
                rig,
                sample,
                Optional.empty(),
                new StepDriver.PollLimits(Duration.ofMinutes(30), Duration.ofSeconds(5)));
    }

    /** Begins a run with a {@link FastClock}. */
    public static KeyspaceMove beginWithoutWriters(CassandraRig rig, VerifyDatacenter sample) {
        return new KeyspaceMove(
                rig,
                sample,
                Optional.of(new FastClock()),
                new StepDriver.PollLimits(Duration.ofMinutes(3), Duration.ofMillis(300)));
    }

    private static List<StepDraft> draftSteps(VerifyDatacenter sample, GuardClusterAccess.ReplicaLayout layout) {
        String keyspace = sample.keyspaces().get(0);
        Replication both = Objects.requireNonNull(layout.keyspaces().get(keyspace));
        VerifyDatacenter pass = new VerifyDatacenter(
                sample.datacenter(),
                sample.source(),
                sample.keyspaces(),
                Optional.empty(),
                Optional.of(true),
                Optional.empty(),
                Optional.of(VerifyDatacenter.PASS_BUDGET));
        return List.of(
                draft(new SetReplication(keyspace, both))
                        .undoneBy(new SetReplication(keyspace, both.withoutDatacenter(sample.datacenter())), ""),
                draft(sample),
                draft(pass),
                draft(new Gate("Moved?")),
                draft(pass),
                draft(new PointOfNoReturn("")),
                draft(new SetReplication(keyspace, both.withoutDatacenter(sample.source()))));
    }

    static StepDraft draft(Step step) {
        return StepDraft.of("test", step.tag(), step.tag(), step, Duration.ofSeconds(1));
    }

    static ChangePlan buildPlan(CassandraRig rig, List<StepDraft> steps) {
        return new ChangePlan(
                "lab",
                rig.cluster().name(),
                "cassandra-add-datacenter",
                "",
                List.of(),
                List.of(),
                StepDraft.assignIds(steps));
    }

    public StepDriver driver() {
        return driver;
    }

    GuardClusterAccess clusterAccess() {
        return clusterAccess;
    }

    Position locate(Phase phase, Direction direction) {
        return new Position(plan, List.of(Phase.values()).indexOf(phase), direction);
    }

    /** Runs the sample or the step of a pass, and returns its evidence. The test fails if an operator is needed. */
    public List<String> complete(Phase phase) {
        Outcome outcome =
                pollUntil(phase, polled -> !(polled instanceof Outcome.Waiting || polled instanceof Outcome.Blocked));
        if (outcome instanceof Outcome.Done done) {
            return done.evidence();
        }
        throw new AssertionError(phase + " ended with " + outcome);
    }

    /** Polls the sample or the step of a pass. */
    public Outcome pollUntil(Phase phase, Predicate<Outcome> condition) {
        Position position = locate(phase, Direction.FORWARD);
        StepHandler<VerifyDatacenter, SampleMemory> handler = new StepHandler<VerifyDatacenter, SampleMemory>() {
            @Override
            public Outcome advance(VerifyDatacenter step, StepContext context, StepMemory<SampleMemory> memory) {
                return tableReset
                        .check(position, context)
                        .or(() -> new PlannedPasses(clusterAccess).check(position, context))
                        .orElseGet(() -> new VerifyDatacenterHandler(rig.connections()).advance(step, context, memory));
            }
        };
        return poll(handler, position, condition);
    }

    /** Returns when the clients may move. */
    public void awaitOpenGate() {
        pollGate(new MissedWritesProof(clusterAccess), Outcome.Done.class::isInstance);
    }

    /** Polls a cutover gate that is done as soon as the proof holds. */
    Outcome pollGate(ClientGateProof proof, Predicate<Outcome> condition) {
        Position position = locate(Phase.CUTOVER, Direction.FORWARD);
        StatelessHandler<Gate> handler = new StatelessHandler<Gate>() {
            @Override
            public Outcome advance(Gate step, StepContext context) {
                Optional<Outcome> closed = new ClientGates(TestChecks.of(proof))
                        .check(
                                position,
                                context,
                                Attempt.begin(context.step(), Direction.FORWARD, 1, 0, context.now()));
                hasGateOpened |= closed.isEmpty();
                return closed.orElseGet(Outcome::done);
            }
        };
        return poll(handler, position, condition);
    }

    public void withdrawOldReplicas(StepHandler<SetReplication, ?> handler) {
        pollGuarded(handler, locate(Phase.WITHDRAWAL, Direction.FORWARD), Outcome.Done.class::isInstance);
    }

    Outcome pollGuarded(StepHandler<SetReplication, ?> handler, Position position, Predicate<Outcome> condition) {
        if (position.direction() == Direction.BACK) {
            driver.startRollback();
        }
        return poll(
                StepDriver.withGuards(handler, position, listGuards().toArray(DeletionGuard[]::new)),
                position,
                condition);
    }

    List<DeletionGuard> listGuards() {
        return List.of(
                new ConversionGuard(clusterAccess),
                new DatacenterUseGuard(clusterAccess),
                new HintDeliveryGuard(clusterAccess),
                new LastPassGuard(clusterAccess),
                new ReplicationDriftGuard(clusterAccess));
    }

    private <S extends Step, M extends Record> Outcome poll(
            StepHandler<S, M> handler, Position position, Predicate<Outcome> condition) {
        return driver.pollUntil(
                clock.map(fast -> fast.wrap(handler)).orElse(handler),
                handler.stepType().cast(position.findCurrentStep().orElseThrow()),
                condition);
    }
}

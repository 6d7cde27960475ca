package io.convoy.engine.cassandra.probe;

import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.model.KnownTools;
import io.convoy.engine.cassandra.preflight.CassandraRig;
import io.convoy.engine.cassandra.preflight.DatacenterMigration;
import io.convoy.engine.cassandra.ring.Topology;
import io.convoy.engine.cassandra.ring.TopologyObserver;
import io.convoy.migration.execution.run.Difference;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A plan of the changes that a test is about to make, with facts from the cluster's current topology. */
public record ExpectedChangesPlan(CassandraRig rig, ChangePlan plan) {

    public static ExpectedChangesPlan of(CassandraRig rig, List<Step> steps) {
        Topology topology = new TopologyObserver(rig.connections(), KnownTools.NONE).observe(rig.cluster());
        List<Fact> facts = new ArrayList<>();
        topology.members()
                .forEach(member ->
                        facts.add(bindingFact("node." + member.address(), member.datacenter() + " " + member.rack())));
        topology.keyspaces()
                .forEach(keyspace -> facts.add(bindingFact(
                        "keyspace." + keyspace.name() + ".replication",
                        keyspace.replication().toString())));
        List<PlannedStep> plannedSteps = new ArrayList<>();
        steps.forEach(step -> plannedSteps.add(plannedStep(plannedSteps.size(), step)));
        plannedSteps.add(plannedStep(plannedSteps.size(), new Gate("Is it done?")));
        return new ExpectedChangesPlan(
                rig,
                new ChangePlan(
                        "lab",
                        rig.cluster().name(),
                        DatacenterMigration.STRATEGY,
                        "What the test does.",
                        List.of(),
                        facts,
                        plannedSteps));
    }

    /** Returns the drift that would be reported once all steps of the plan are done. */
    public List<Difference> findDrift() {
        Position lastPosition = new Position(plan, plan.steps().size() - 1, Direction.FORWARD);
        return new CassandraChangeProbe(rig.connections(), new WithdrawnReplicas(new InMemoryLeases()))
                .findDrift(rig.cluster(), lastPosition);
    }

    private static Fact bindingFact(String name, String value) {
        return new Fact(name, value, Fact.Weight.BINDING);
    }

    private static PlannedStep plannedStep(int number, Step step) {
        return new PlannedStep(
                new StepId("step-" + number),
                "phase",
                "Do it",
                step,
                Undo.none("It is a test."),
                "It is a test.",
                Duration.ZERO,
                Duration.ZERO);
    }
}

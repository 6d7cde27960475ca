package io.convoy.program.simulation.run;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.StepId;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.GateWaits;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.Undo;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.DurationModel;
import io.convoy.program.rules.selection.MoveEstimate;
import io.convoy.program.rules.selection.SchedulingSubject;
import java.time.Duration;
import java.util.List;

/** Creates clusters whose moves need no people, and take six hours plus the time of their copy. */
public final class TestSubjects {

    private static final long BYTES_PER_SECOND = 20L << 20;

    private TestSubjects() {}

    public static SchedulingSubject of(ClusterName name, ClusterTraits traits, int nodes, long bytes) {
        return of(name, traits, nodes, bytes, new GateWaits(true, true));
    }

    /** Without a waiver, the point of no return waits for an answer. */
    static SchedulingSubject of(ClusterName name, ClusterTraits traits, int nodes, long bytes, GateWaits gates) {
        Step plain = new GeneralStep.Placeholder("");
        Step atomic = new KafkaStep.UpgradeQuorum();
        List<PlannedStep> steps = List.of(
                step("preflight", plain, 6),
                step("provision", plain, 78),
                step("join", atomic, 36),
                step(
                        "rebuild",
                        new CassandraStep.RebuildDatacenter("", "", List.of(), 1),
                        bytes / nodes / BYTES_PER_SECOND / 60),
                step("verify", new CassandraStep.VerifyDatacenter("", "", List.of()), 108),
                step("cutover", atomic, 36),
                step("point-of-no-return", new GeneralStep.PointOfNoReturn(""), 0),
                step("retire", plain, 96));
        return new SchedulingSubject(
                name,
                traits,
                nodes,
                bytes,
                new MoveEstimate(() -> steps, gates, bytes / nodes, false),
                DurationModel.DEFAULT);
    }

    private static PlannedStep step(String name, Step step, long minutes) {
        return new PlannedStep(
                new StepId(name),
                name,
                name,
                step,
                Undo.none(""),
                "",
                Duration.ofMinutes(minutes),
                Duration.ofMinutes(minutes));
    }
}

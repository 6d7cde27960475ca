package io.convoy.migration.execution.runner;

import static io.convoy.migration.execution.run.RunRig.plan;
import static io.convoy.migration.execution.run.RunRig.step;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.StepId;
import io.convoy.migration.execution.notes.Leftover;
import io.convoy.migration.execution.run.Attempt;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.plan.model.Undo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeftoverFinderTest {

    private static final List<PlannedNode> NEW =
            List.of(new PlannedNode("new-1", "r1", Optional.empty(), Optional.empty(), Optional.empty()));
    private static final ChangePlan PLAN = plan(
            new ClusterName("orders"),
            List.of(
                    step(
                            "start",
                            new GeneralStep.ProvisionNodes("new", "cassandra", "5.0", NEW, Map.of()),
                            Undo.by(new GeneralStep.RetireNodes("new", "cassandra", "5.0", NEW), "Deletes them.")),
                    step(
                            "freeze",
                            new CassandraStep.FreezeSchema(List.of("old")),
                            Undo.by(new CassandraStep.ReleaseSchema(), "Releases.")),
                    step("copy", new GeneralStep.Gate("Copied?"), Undo.none("None.")),
                    step("point", new GeneralStep.PointOfNoReturn("For good."), Undo.none("None.")),
                    step("leave", new GeneralStep.Gate("Left?"), Undo.none("None."))));

    @Test
    void beforeThePointOfNoReturnBothWaysAreListedButNoLease() {
        assertThat(list(2, Direction.FORWARD, "copy"))
                .containsExactly(
                        "NODES start",
                        "INTERRUPTED copy",
                        "IN_EFFECT start",
                        "NOT_DONE point",
                        "NOT_DONE leave",
                        "RELEASED ");
    }

    @Test
    void afterThePointOfNoReturnNoUndoIsSuggested() {
        assertThat(list(4, Direction.FORWARD, "point")).containsExactly("NODES start", "NOT_DONE leave", "RELEASED ");
    }

    @Test
    void inARollbackOnlyWhatIsNotUndoneIsListed() {
        assertThat(list(1, Direction.BACK, "freeze"))
                .containsExactly("NODES start", "INTERRUPTED freeze", "IN_EFFECT start", "RELEASED ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"demo", "k8ssandra"})
    void atTheFirstDecommissionTheNewNodesMayHoldTheOnlyCopy(String fleet) throws IOException {
        ChangePlan plan = PlanSerializer.fromYaml(Files.readString(Path.of("changeplans", fleet, "orders.yaml")));
        int decommission =
                plan.steps().stream().map(step -> step.apply().tag()).toList().indexOf("decommission-node");

        assertThat(LeftoverFinder.listLeftovers(
                        new Position(plan, decommission, Direction.FORWARD), List.of(), List.of()))
                .filteredOn(left -> left.kind() == Leftover.Kind.NODES)
                .singleElement()
                .asString()
                .contains("dc_new", "only copy");
    }

    private static List<String> list(int step, Direction direction, String lastBegun) {
        List<Attempt> attempts = List.of(Attempt.begin(new StepId(lastBegun), direction, 1, 1, Instant.EPOCH));
        return LeftoverFinder.listLeftovers(new Position(PLAN, step, direction), attempts, List.of()).stream()
                .map(left -> left.kind() + " " + left.step())
                .toList();
    }
}

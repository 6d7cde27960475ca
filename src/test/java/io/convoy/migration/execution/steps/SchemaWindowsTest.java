package io.convoy.migration.execution.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.TestClusters;
import io.convoy.common.base.RunId;
import io.convoy.migration.execution.notes.RemainingNodes;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedStep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The windows in the sample plans, which tests keep equal to what the planners make. */
class SchemaWindowsTest {

    private final ChangePlan provisioned = read("demo");
    private final ChangePlan operated = read("k8ssandra");

    @Test
    void aDatacenterLeavesFromTheFirstDecommissionUntilItIsOutOfSystemAuth() {
        for (ChangePlan plan : List.of(provisioned, operated)) {
            assertThat(listSteps(plan, Direction.FORWARD, SchemaWindowsTest::isRemovingOnceChecksHavePassed))
                    .containsExactly(
                            "decommission-127.1.1.1",
                            "decommission-127.1.1.2",
                            "decommission-127.1.1.3",
                            "withdraw-system_auth");
        }
    }

    @Test
    void aRunThatWaitsBeforeItsFirstDecommissionWithholdsNothing() {
        assertThat(listSteps(
                        provisioned,
                        Direction.FORWARD,
                        position -> SchemaWindows.isRemoving(position, JsonNotes.empty())))
                .containsExactly("decommission-127.1.1.2", "decommission-127.1.1.3", "withdraw-system_auth");
    }

    @Test
    void tablesMayChangeBetweenDecommissionsOnlyWhileNodesAreKnownToRemain() {
        RunNotes notes = JsonNotes.empty();
        Predicate<Position> isBetween = position -> SchemaWindows.isBetweenDecommissions(position, notes);

        assertThat(listSteps(provisioned, Direction.FORWARD, isBetween)).isEmpty();
        new RemainingNodes(1, Optional.empty()).saveTo(notes, "dc_old");
        assertThat(listSteps(provisioned, Direction.FORWARD, isBetween))
                .contains("decommission-127.1.1.3")
                .doesNotContain("withdraw-system_auth");
        new RemainingNodes(0, Optional.empty()).saveTo(notes, "dc_old");
        assertThat(listSteps(provisioned, Direction.FORWARD, isBetween)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"127.1.1.3, 1, true", "127.1.1.3, 0, false", "127.1.1.2, 1, false"})
    void tablesMayChangeAfterTheLastPlannedDecommissionOnlyIfItHasLeftANode(
            String countedAt, int count, boolean mayChange) {
        List<String> names = listSteps(provisioned, Direction.FORWARD, position -> true);
        PlannedStep decommission = provisioned.steps().get(names.indexOf("decommission-" + countedAt));
        RunNotes notes = JsonNotes.empty();
        new RemainingNodes(count, Optional.of(decommission.id())).saveTo(notes, "dc_old");
        Position withdrawal = new Position(provisioned, names.indexOf("withdraw-system_auth"), Direction.FORWARD);

        assertThat(SchemaWindows.isBetweenDecommissions(withdrawal, notes)).isEqualTo(mayChange);
    }

    @Test
    void tablesMayChangeAtAStepThatWasAddedBetweenDecommissions() {
        RunNotes notes = JsonNotes.empty();
        new RemainingNodes(1, Optional.empty()).saveTo(notes, "dc_old");
        List<PlannedStep> steps = new ArrayList<>(provisioned.steps());
        List<String> names = listSteps(provisioned, Direction.FORWARD, position -> true);
        Collections.rotate(steps.subList(names.indexOf("verify-dc_new"), names.indexOf("decommission-127.1.1.3")), -1);
        ChangePlan amended = new ChangePlan(
                provisioned.fleet(),
                provisioned.cluster(),
                provisioned.strategy(),
                provisioned.summary(),
                List.of(),
                List.of(),
                steps);

        assertThat(listSteps(
                        amended,
                        Direction.FORWARD,
                        position -> SchemaWindows.hasDatacenterBegunToLeave(position)
                                && SchemaWindows.isBetweenDecommissions(position, notes)))
                .containsExactly("decommission-127.1.1.2", "verify-dc_new", "decommission-127.1.1.3");
    }

    @Test
    void inARollbackTheNewDatacenterLeavesUntilSystemAuthIsRestored() {
        assertThat(listSteps(provisioned, Direction.BACK, SchemaWindowsTest::isRemovingOnceChecksHavePassed))
                .startsWith("settle-system_auth")
                .endsWith("provision-dc_new", "join-dc_new");
        assertThat(listSteps(operated, Direction.BACK, SchemaWindowsTest::isRemovingOnceChecksHavePassed))
                .startsWith("settle-system_auth")
                .endsWith("no-dc_new", "copy-secrets", "apply-orders");
    }

    @Test
    void theRebuildReliesOnTheFreezeWhetherOrNotItsStepRan() {
        assertThat(listSteps(provisioned, Direction.FORWARD, SchemaWindows::reliesOnFreeze))
                .containsExactly("rebuild-dc_new");
        assertThat(listSteps(provisioned, Direction.BACK, SchemaWindows::reliesOnFreeze))
                .isEmpty();
    }

    @Test
    void aFreezeIsLeftOverOnceTheRunHasPassedTheStepThatReleasesIt() {
        for (Direction direction : Direction.values()) {
            assertThat(listSteps(provisioned, direction, SchemaWindows::mayHoldFreeze))
                    .containsExactly("freeze-schema", "rebuild-dc_new", "release-schema");
        }
    }

    private static boolean isRemovingOnceChecksHavePassed(Position position) {
        RunNotes notes = JsonNotes.empty();
        StepContext context = new StepContext(
                RunId.random(),
                position.plan().steps().get(position.step()).id(),
                position.direction(),
                TestClusters.withTargetDatacenter("orders"),
                1,
                Instant.EPOCH,
                Instant.EPOCH,
                Optional.empty(),
                notes);
        new RemovalStarts().advance(position, context, () -> Outcome.done("done"));
        return SchemaWindows.isRemoving(position, notes);
    }

    /** Returns the ids of the matching steps without their numbers, in the plan's order. */
    private static List<String> listSteps(ChangePlan plan, Direction direction, Predicate<Position> condition) {
        return IntStream.range(0, plan.steps().size())
                .filter(index -> condition.test(new Position(plan, index, direction)))
                .mapToObj(index -> plan.steps().get(index).id().value().replaceFirst("^\\d+-", ""))
                .toList();
    }

    static ChangePlan read(String fleet) {
        try {
            return PlanSerializer.fromYaml(Files.readString(Path.of("changeplans", fleet, "orders.yaml")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

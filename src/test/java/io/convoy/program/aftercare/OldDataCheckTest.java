package io.convoy.program.aftercare;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.Stubs;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.CountedNodes;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.aftercare.OldDataDeleter;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.ProvisionerSelector;
import io.convoy.program.cost.prices.Amount;
import io.convoy.program.cost.prices.Catalogue;
import io.convoy.program.cost.prices.Location;
import io.convoy.program.cost.prices.PriceList;
import io.convoy.program.cost.prices.PriceTable;
import io.convoy.program.cost.prices.Rates;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OldDataCheckTest {

    private static final PriceList PRICES = new PriceList(
            Catalogue.parse(PriceTable.CATALOGUE.readBuiltIn()), Rates.parse(PriceTable.RATES.readBuiltIn()));
    private static final Cluster AFTER = InMemoryItemContext.createCluster(Map.of());
    private static final RetireNodes DELETING_STEP = new RetireNodes(
            "old",
            "cassandra",
            "5.0.9",
            List.of(new PlannedNode("o1", "r1", Optional.empty(), Optional.empty(), Optional.empty())));

    private final OldDataCheck check =
            new OldDataCheck(List.of(new InstantDeleter()), run -> JsonNotes.empty(), () -> PRICES);

    @Test
    void aRunThatHasDeletedItsOldNodesGetsNoItem() {
        assertThat(check.defineItems(new InMemoryItemContext(
                                RunId.random(), createCluster("i3.2xlarge"), AFTER, List.of(DELETING_STEP))
                        .cluster()))
                .isEmpty();
    }

    @Test
    void theItemHasADueDateAndACostAndWaitsForARequest() {
        Amount week = PRICES.priceMachine(
                        Location.of(createCluster("i3.2xlarge").datacenters().get(0)), "i3.2xlarge")
                .times(3 * 7 * 24 / PriceList.HOURS_PER_MONTH);

        ItemDefinition item = check.defineItems(
                        createContext(createCluster("i3.2xlarge")).cluster())
                .get(0);

        assertThat(item.title()).startsWith("Deletion of");
        assertThat(item.dueAfter()).hasDays(7);
        assertThat(item.start()).isEqualTo(ItemDefinition.Start.ON_REQUEST);
        assertThat(week.knownUsd()).isPositive();
        assertThat(item.instructions()).contains(week.describe());
        assertThat(check.defineItems(createContext(createCluster("own.box")).cluster())
                        .get(0)
                        .instructions())
                .contains("unknown", "own.box");
    }

    @Test
    void aStartBeforeTheDueDateDeletesNothingAndIsNotRemembered() {
        InMemoryItemContext context = createContext(createCluster("i3.2xlarge"));
        context.setDue(LocalDate.ofInstant(context.now(), ZoneOffset.UTC).plusDays(7));

        assertThat(check.poll(context))
                .isInstanceOfSatisfying(CheckResult.Open.class, open -> assertThat(open.pollAfter())
                        .isEmpty());
    }

    @Test
    void aDueDeletionWaitsForAHold() {
        InMemoryItemContext context = createContext(createCluster("i3.2xlarge"));
        context.withhold("The cluster is held");
        assertThat(check.poll(context)).isInstanceOf(CheckResult.Waiting.class);

        context.withhold(null);
        assertThat(check.poll(context)).isInstanceOf(CheckResult.Done.class);
    }

    @Test
    void nothingIsDeletedOnceTheInventoryHasForgottenTheOldSide() {
        assertThat(check.poll(createContext(AFTER))).isInstanceOf(CheckResult.Failed.class);
    }

    @Test
    void theOldMachinesAndTheirNamesAreReleasedOnlyAfterTheData() {
        assertThat(InfrastructureLeftoversCheckTest.createCheck()
                        .defineItems(createContext(createCluster("i3.2xlarge")).cluster()))
                .hasSize(2)
                .allSatisfy(item -> assertThat(item.instructions()).contains(OldDataDeleter.ITEM));
    }

    @Test
    void theProvisionersAbsentClosesTheVolumesOnceTheDataIsReleased() {
        InMemoryItemContext context = createContext(createCluster("i3.2xlarge"));
        InfrastructureLeftoversCheck gone = createLeftoversCheck(new ProvisionState.Absent(), false);

        assertThat(gone.poll(context.select("volumes", OldDataDeleter.ITEM))).isInstanceOf(CheckResult.Open.class);
        assertThat(gone.poll(context.select("volumes"))).isInstanceOf(CheckResult.Done.class);
        assertThat(createLeftoversCheck(new ProvisionState.Failed("timeout"), false)
                        .poll(context))
                .isInstanceOf(CheckResult.Open.class);
        assertThat(createLeftoversCheck(new ProvisionState.Absent(), true)
                        .defineItems(context.cluster())
                        .get(0)
                        .start())
                .isEqualTo(ItemDefinition.Start.MANUAL);
    }

    private static InfrastructureLeftoversCheck createLeftoversCheck(ProvisionState state, boolean probesOnlyPorts) {
        return new InfrastructureLeftoversCheck(new ProvisionerSelector(() -> Stubs.create(
                Provisioner.class, (method, arguments) -> method.equals("readState") ? state : probesOnlyPorts)));
    }

    private static InMemoryItemContext createContext(Cluster before) {
        return new InMemoryItemContext(
                RunId.random(), before, AFTER, List.of(DELETING_STEP.withKeepData(Optional.of(Duration.ofDays(7)))));
    }

    private static Cluster createCluster(String nodeSize) {
        Datacenter old = new Datacenter(
                "old",
                "aws",
                "us-east-1",
                new CountedNodes(List.of(new CountedNodes.Group("r1", 3, Optional.of(nodeSize)))));
        return AFTER.withMove(
                List.of(old),
                Optional.of(new MigrationTarget(
                        "cassandra-add-datacenter",
                        List.of(new MigrationTarget.TargetDatacenter(
                                AFTER.datacenters().get(0), Optional.of("old"))),
                        Optional.empty())));
    }

    private static final class InstantDeleter implements OldDataDeleter {
        @Override
        public boolean appliesTo(MovedCluster cluster) {
            return true;
        }

        @Override
        public CheckResult delete(ItemContext context, RunNotes notes) {
            return new CheckResult.Done("deleted", List.of());
        }
    }
}

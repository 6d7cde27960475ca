package io.convoy.inventory.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.document.FieldChange;
import io.convoy.inventory.importer.syntax.SourceReport;
import io.convoy.inventory.store.ImportResult.ChangedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ActiveMigrationCheckTest {

    private static final ClusterName MOVING = new ClusterName("moving");

    @Test
    void aClusterThatIsBeingMovedIsNotRemoved() {
        assertThatThrownBy(() ->
                        ActiveMigrationCheck.rejectIfInUse(removing(MOVING), List.of(), ActiveMigrationCheckTest::use))
                .isInstanceOf(Refusal.class)
                .satisfies(refusal -> assertThat(((Refusal) refusal).problems())
                        .singleElement()
                        .asString()
                        .contains("'moving' would be removed")
                        .contains("run 7 is moving it"));
        assertThatCode(() -> ActiveMigrationCheck.rejectIfInUse(
                        removing(new ClusterName("idle")), List.of(), ActiveMigrationCheckTest::use))
                .doesNotThrowAnyException();
    }

    @Test
    void aMovingClusterKeepsItsNodesAndTargetButItsOwnerMayChange() {
        assertThatThrownBy(() -> ActiveMigrationCheck.rejectIfInUse(
                        changing("datacenters.dc_old.racks.r1.nodes"), List.of(), ActiveMigrationCheckTest::use))
                .isInstanceOf(Refusal.class);
        assertThatThrownBy(() -> ActiveMigrationCheck.rejectIfInUse(
                        changing("target.strategy"), List.of(), ActiveMigrationCheckTest::use))
                .isInstanceOf(Refusal.class);
        assertThatCode(() -> ActiveMigrationCheck.rejectIfInUse(
                        changing("owner.team"), List.of(), ActiveMigrationCheckTest::use))
                .doesNotThrowAnyException();
    }

    private static Optional<String> use(ClusterName cluster) {
        return Optional.of("run 7 is moving it").filter(why -> cluster.equals(MOVING));
    }

    private static ImportResult removing(ClusterName cluster) {
        return result(List.of(), List.of(cluster));
    }

    private static ImportResult changing(String fact) {
        FieldChange change = new FieldChange(fact, Optional.of("1"), Optional.of("2"));
        return result(List.of(new ChangedCluster(MOVING, List.of(change))), List.of());
    }

    private static ImportResult result(List<ChangedCluster> changed, List<ClusterName> removed) {
        return new ImportResult(
                "fleet", List.of(), changed, removed, List.of(), 0, Map.of(), SourceReport.EMPTY, false, List.of());
    }

    @Test
    void aSimulatedClusterCannotGetAccessSettingsWhileItMoves() {
        assertThatCode(() -> ActiveMigrationCheck.rejectIfInUse(
                        changing("access.credentials"), List.of(), ActiveMigrationCheckTest::use))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ActiveMigrationCheck.rejectIfInUse(
                        changing("access.credentials"), List.of(MOVING), ActiveMigrationCheckTest::use))
                .isInstanceOf(Refusal.class);
    }
}

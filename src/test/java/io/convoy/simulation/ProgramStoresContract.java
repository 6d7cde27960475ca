package io.convoy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.program.rules.admission.Hold;
import io.convoy.program.rules.admission.HoldScope;
import io.convoy.program.scheduling.store.HoldStore;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a run relies on in the inventory and the holds. */
public interface ProgramStoresContract extends StoreFixture {
    /** Adds a cluster with a target to the inventory. */
    ClusterName importCluster();

    @Test
    default void anAmendedEntryReplacesTheImportedOne() {
        ClusterName name = importCluster();
        Cluster imported = store(InventoryStore.class).find(name).orElseThrow();
        Cluster amended = imported.withMove(imported.datacenters(), Optional.empty());
        store(MigratedClusterStore.class).amendEntry(name, entry -> amended, ANN);

        assertThat(store(InventoryStore.class).get(name).cluster())
                .isEqualTo(amended)
                .isNotEqualTo(imported);
        assertThat(store(InventoryStore.class).find(CLUSTER)).isEmpty();
    }

    @Test
    default void aHoldReplacesTheEarlierOneOfItsScope() {
        HoldScope scope = new HoldScope("program");
        Hold shorter = new Hold(scope, "nearly over", Optional.of(NOON.plusSeconds(60)), "ann", NOON);
        store(HoldStore.class).save(new Hold(scope, "incident", Optional.empty(), "ann", NOON));
        store(HoldStore.class).save(shorter);

        assertThat(store(HoldStore.class).listHolds())
                .filteredOn(hold -> hold.scope().equals(scope))
                .containsExactly(shorter);
    }
}

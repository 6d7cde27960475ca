package io.convoy.migration.schema.permits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.Refusal;
import io.convoy.simulation.StoreFixture;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What schema protection relies on in the stored freezes, permits and waiting jobs. */
public interface PermitStoresContract extends StoreFixture {
    @Test
    default void aFreezeChangesOnlyFromItsLatestVersion() {
        SchemaFreeze requested = SchemaFreeze.requested(CLUSTER, RUN, "rebuild", NOON);
        SchemaFreeze enforced = requested.asEnforced(NOON);
        insertRun();
        store(FreezeStore.class).insert(requested);
        store(FreezeStore.class).updateState(enforced);
        assertThatThrownBy(() -> store(FreezeStore.class).updateState(requested.asReleasing()))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> store(FreezeStore.class).remove(requested)).isInstanceOf(IllegalStateException.class);
        assertThat(store(FreezeStore.class).findByCluster(CLUSTER)).contains(enforced);
        assertThat(store(FreezeStore.class).listFreezes()).contains(enforced);

        store(FreezeStore.class).remove(enforced);
        assertThat(store(FreezeStore.class).findByCluster(CLUSTER)).isEmpty();
    }

    @Test
    default void aPermitIsOpenUntilItIsReturnedOrExpiresAndStaysKnown() {
        List<Permit> permits = IntStream.of(0, 70, 71, 72)
                .mapToObj(second -> new Permit(
                        new UUID(5, 100 - second),
                        CLUSTER,
                        "rotate",
                        ANN,
                        NOON.plusSeconds(second),
                        NOON.plusSeconds(second + 60L)))
                .toList();
        permits.forEach(permit -> store(PermitStore.class).insert(permit));
        store(PermitStore.class).findRow(CLUSTER, permits.get(3).id()).orElseThrow().returnedAt = NOON.plusSeconds(73);

        assertThat(store(PermitStore.class).listOpen(CLUSTER, NOON.plusSeconds(80)))
                .isEqualTo(permits.subList(1, 3));
        assertThat(store(PermitStore.class).findRow(CLUSTER, permits.get(0).id()))
                .isPresent();
    }

    @Test
    default void aJobWaitsFromItsRefusalForAGapUntilItsPermit() {
        WaitingJobs jobs = store(WaitingJobs.class);
        BiConsumer<SchemaPermission, String> refuse = (refusal, purpose) -> assertThatThrownBy(
                        () -> jobs.requireAllowed(refusal, CLUSTER, ANN, Optional.of(purpose)))
                .isInstanceOf(Refusal.class);
        refuse.accept(SchemaPermission.refusedUntilGap("copying", Duration.ZERO), "rotate");
        refuse.accept(SchemaPermission.refusedUntilGap("copying", Duration.ZERO), "truncate");
        refuse.accept(SchemaPermission.refused("a node is down", Duration.ZERO), "alter");
        assertThat(jobs.count(CLUSTER)).isEqualTo(2);

        jobs.requireAllowed(SchemaPermission.ALLOWED, CLUSTER, ANN, Optional.of("rotate"));
        assertThat(jobs.count(CLUSTER)).isEqualTo(1);
    }
}

package io.convoy.migration.schema.freeze;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.simulation.StoreFixture;
import io.quarkus.narayana.jta.QuarkusTransaction;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a schema freeze relies on in the stored original guardrails. */
public interface GuardrailStoreContract extends StoreFixture {
    @Test
    default void anOriginalGuardrailKeepsItsFirstValueUntilItsNodeIsRestored() {
        OriginalGuardrailStore originals = store(OriginalGuardrailStore.class);
        NodeGuardrails.GuardrailSetting first = new NodeGuardrails.GuardrailSetting("node1", "drop", "true");
        NodeGuardrails.GuardrailSetting second = new NodeGuardrails.GuardrailSetting("node2", "drop", "true");
        originals.saveIfAbsent(
                CLUSTER, RUN, List.of(second, first, new NodeGuardrails.GuardrailSetting("node1", "drop", "false")));
        assertThat(originals.listByCluster(CLUSTER)).containsExactly(first, second);

        QuarkusTransaction.requiringNew().run(() -> originals.deleteAllExcept(CLUSTER, List.of("node2")));
        assertThat(originals.listByCluster(CLUSTER)).containsExactly(second);
        assertThat(originals.listClustersWithLeftovers()).contains(CLUSTER);

        QuarkusTransaction.requiringNew().run(() -> originals.deleteAllExcept(CLUSTER, List.of()));
        assertThat(originals.listClustersWithLeftovers()).doesNotContain(CLUSTER);
    }
}

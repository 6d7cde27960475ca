package io.convoy.cassandra.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.plan.model.Replication;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SchemaTest {

    @Test
    void replicasAreCountedPerDatacenter() {
        assertThat(read("NetworkTopologyStrategy", Map.of("dc1", "3")))
                .isEqualTo(Replication.perDatacenter(Map.of("dc1", 3)));
    }

    @Test
    void transientReplicasAreNoFullOnes() {
        assertThat(read("NetworkTopologyStrategy", Map.of("dc1", "3/1")).isPerDatacenter())
                .isFalse();
    }

    @Test
    void aStrategyThatNobodyKnowsMayHaveAnyOptions() {
        Replication replication = read("EverywhereStrategy", Map.of("mode", "all"));

        assertThat(replication).isEqualTo(new Replication("EverywhereStrategy", Map.of()));
        assertThat(SchemaReader.isLocalSystemKeyspace("dse_system", replication))
                .isFalse();
    }

    @Test
    void onlyCassandrasOwnLocalKeyspacesAreLeftOut() {
        Replication local = read("LocalStrategy", Map.of());

        assertThat(SchemaReader.isLocalSystemKeyspace("system_schema", local)).isTrue();
        assertThat(SchemaReader.isLocalSystemKeyspace("solr_admin", local)).isFalse();
    }

    private static Replication read(String strategy, Map<String, String> options) {
        Map<String, String> row = new java.util.HashMap<>(options);
        row.put("class", "org.apache.cassandra.locator." + strategy);
        return SchemaReader.parseReplication(row);
    }
}

package io.convoy.migration.plan.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.Json;
import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.Fact;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TargetFactsTest {

    private static final Cluster ORDERS = new ClusterDocument("""
            {"name": "orders", "kind": "cassandra", "version": "5.0.9",
             "datacenters": [{"name": "old", "provider": "lab", "region": "a", "nodes": [{"name": "o", "rack": "a"}]}],
             "target": {"strategy": "cassandra-add-datacenter", "datacenters": [
               {"name": "new", "replaces": "old", "provider": "lab", "region": "b", "nodes": [{"name": "n", "rack": "a"}]}]}}
            """).toCluster();

    static Cluster addToTarget(Cluster cluster, String key, String value) {
        JsonNode tree = Json.parse(ClusterDocument.of(cluster).json());
        tree.withObjectProperty("target").set(key, Json.parse(value.replace('\'', '"')));
        return new ClusterDocument(tree.toString()).toCluster();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "throttle|'5MiB'",
                "keepOldData|'7d'",
                "longestDowntime|'10m'",
                "longestFreeze|'2h'",
                "keyspaces|[{'name': 'shop', 'replicas': 1}]",
                "waivers|[{'name': 'table:shop.orders', 'reason': 'large'}]"
            })
    void aChangedKeyNeedsANewPlan(String key, String value) {
        List<Fact> planned = TargetFacts.of(ORDERS);

        StalenessVerdict verdict = StalenessVerdict.of(
                planned, TargetFacts.readCurrent(planned, addToTarget(ORDERS, key, value), () -> false));

        assertThat(verdict).isInstanceOf(StalenessVerdict.MustPlanAgain.class);
        assertThat(verdict.changed()).extracting(FactChange::name).containsExactly("inventory.target." + key);
    }

    @Test
    void anEditThatWasRevertedKeepsThePlan() {
        List<Fact> planned = TargetFacts.of(ORDERS);

        assertThat(TargetFacts.readCurrent(planned, ORDERS, () -> true)).isEqualTo(planned);
    }
}

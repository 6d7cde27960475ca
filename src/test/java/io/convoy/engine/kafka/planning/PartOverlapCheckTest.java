package io.convoy.engine.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.existing.LedgerInventory;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.plan.model.Finding;
import org.junit.jupiter.api.Test;

class PartOverlapCheckTest {
    private static final Cluster WHOLE = LedgerInventory.withTarget("orderMatters: true");
    private static final Cluster SHOP = createPart("shop.*", "dc_to");

    private static Cluster createPart(String topics, String datacenter) {
        return LedgerInventory.withTarget(
                "topics: {include: ['%s']}\ndatacenters: [{name: %s, replaces: dc_from, nodes: [{name: n1, rack: r1}]}]"
                        .formatted(topics, datacenter));
    }

    @Test
    void anUnfinishedPartBlocksOnlyTheEntriesThatCouldSelectItsTopics() {
        assertThat(PartOverlapCheck.findOverlap(WHOLE, SHOP))
                .map(Finding::severity)
                .contains(Finding.Severity.BLOCKER);
        assertThat(PartOverlapCheck.findOverlap(createPart("*.orders", "dc_to"), SHOP))
                .isPresent();
        assertThat(PartOverlapCheck.findOverlap(createPart("clicks", "dc_to"), SHOP))
                .isEmpty();
    }

    @Test
    void aFinishedPartBlocksAnotherPartAndWarnsTheWholeMove() {
        assertThat(PartOverlapCheck.findOutdatedTopics(SHOP, SHOP))
                .map(Finding::severity)
                .contains(Finding.Severity.BLOCKER);
        assertThat(PartOverlapCheck.findOutdatedTopics(WHOLE, SHOP))
                .map(Finding::severity)
                .contains(Finding.Severity.WARNING);
        assertThat(PartOverlapCheck.findOutdatedTopics(SHOP, WHOLE)).isEmpty();
    }

    @Test
    void partsWithEquallyNamedDatacentersShareTheirThrottle() {
        assertThat(PartOverlapCheck.findSharedThrottle(createPart("clicks", "dc_to"), SHOP))
                .isPresent();
        assertThat(PartOverlapCheck.findSharedThrottle(createPart("clicks", "analytics"), SHOP))
                .isEmpty();
    }
}

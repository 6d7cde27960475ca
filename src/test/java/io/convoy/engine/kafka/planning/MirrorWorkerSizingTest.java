package io.convoy.engine.kafka.planning;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.TopicDefinition;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Finding.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorWorkerSizingTest {

    private static final ByteSize MUCH = ByteSize.parse("10TiB");
    private static final ByteSize IDLE = new ByteSize(0);
    private static final ByteSize BUSY = ByteSize.parse("32MiB");

    @Test
    void newWritesProlongTheCopy() {
        assertThat(new MirrorWorkerSizing(2, 30, MUCH, BUSY).estimateCopyTime().toDays())
                .isEqualTo(15);
    }

    @Test
    void workersThatAreSlowerThanTheProducersBlockThePlan() {
        assertBlocked(new MirrorWorkerSizing(1, 30, MUCH, BUSY).findings(), "'mirrorWorkers: 8'");
        assertBlocked(new MirrorWorkerSizing(1, 1, MUCH, BUSY).findings(), "2 or more brokers");
        assertBlocked(new MirrorWorkerSizing(1, 0, MUCH, BUSY).findingsForOwnMachines(), "target.workers: 8");
        assertThat(new MirrorWorkerSizing(8, 30, MUCH, BUSY).findings())
                .extracting(Finding::severity)
                .containsExactly(Severity.NOTE);
    }

    @Test
    void aCopyThatMayOutlastTombstonesIsAWarning() {
        List<TopicDefinition> topics = List.of(
                new TopicDefinition("profiles", 1, 1, Map.of("cleanup.policy", "compact")),
                new TopicDefinition("orders", 1, 1, Map.of()));

        assertThat(new MirrorWorkerSizing(7, 30, MUCH, IDLE)
                        .findShortTombstoneRetention(topics)
                        .orElseThrow()
                        .message())
                .contains("profiles")
                .doesNotContain("orders");
        assertThat(new MirrorWorkerSizing(30, 30, MUCH, IDLE).findShortTombstoneRetention(topics))
                .isEmpty();
    }

    private static void assertBlocked(List<Finding> findings, String remedy) {
        assertThat(findings)
                .anyMatch(finding -> finding.severity() == Severity.BLOCKER
                        && finding.remedy().contains(remedy));
    }

    @Test
    void theProposedWorkerCountAimsAtOneDayAndIsLimitedByTheBrokerCount() {
        assertThat(new MirrorWorkerSizing(1, 30, MUCH, IDLE).findings())
                .extracting(Finding::remedy)
                .anyMatch(remedy -> remedy.contains("'mirrorWorkers: 7'"));
        assertThat(new MirrorWorkerSizing(1, 3, MUCH, IDLE).findings())
                .extracting(Finding::remedy)
                .anyMatch(remedy -> remedy.contains("'mirrorWorkers: 3'"));
    }

    @Test
    void theProposedWorkerCountCausesNoWarning() {
        MirrorWorkerSizing seven = new MirrorWorkerSizing(7, 30, MUCH, IDLE);

        assertThat(seven.estimateCopyTime()).isBetween(Duration.ofHours(20), Duration.ofDays(1));
        assertThat(seven.findings()).extracting(Finding::severity).containsExactly(Severity.NOTE);
    }
}

package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.migration.execution.notes.StepObjection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BusyTopicsTest {

    private static final Set<String> TOPICS = Set.of("orders");

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "orders");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderThatIsOnlyOneCommitBehindHasNoLongBacklog(boolean isMirrored) {
        catchUp();
        assertThat(writeAndPoll(isMirrored).findLongBacklogs(TOPICS)).hasSize(1);

        for (int poll = 0; poll < 20; poll++) {
            catchUp();
            assertThat(writeAndPoll(isMirrored).findLongBacklogs(TOPICS)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReaderThatHasStalledForAMinuteHasALongBacklog(boolean isMirrored) {
        writeAndPoll(isMirrored).findLongBacklogs(TOPICS);
        catchUp();

        for (int seconds = 3; seconds < 90; seconds += 3) {
            assertThat(writeAndPoll(isMirrored).findLongBacklogs(TOPICS)).hasSize(seconds >= 60 ? 1 : 0);
        }
    }

    @Test
    void oneUncopiedRecordIsABacklog() {
        rig.clusters.write(OLD, "orders", 1);

        assertThat(findUncopied()).hasSize(1);
        rig.clusters.copyAll();
        assertThat(findUncopied()).isEmpty();
    }

    @Test
    void offsetsThatWereNotedLongAgoProveNothing() {
        assertThat(findUncopied()).isEmpty();
        rig.clusters.write(OLD, "orders", 1);
        rig.now = rig.now.plus(Duration.ofMinutes(3));

        assertThat(findUncopied()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, 0", "60000, 1"})
    void anOpenTransactionIsABacklogOnlyIfItHoldsBackManyRecords(int records, int backlogs) {
        rig.clusters.openTransactions.put(new PartitionId("orders", 0), 0L);
        rig.clusters.write(OLD, "orders", records);

        assertThat(findUncopied()).hasSize(backlogs);
    }

    private List<StepObjection> findUncopied() {
        return new LastRecords(rig.clusters, OLD, NEW, true, rig.nextContext()).findLongBacklogs(TOPICS);
    }

    private void catchUp() {
        rig.clusters.copyAll();
        rig.clusters.read(OLD, "mail", "orders");
    }

    private LastRecords writeAndPoll(boolean isMirrored) {
        rig.clusters.write(OLD, "orders", 60_000);
        return new LastRecords(rig.clusters, OLD, NEW, isMirrored, rig.nextContext());
    }
}

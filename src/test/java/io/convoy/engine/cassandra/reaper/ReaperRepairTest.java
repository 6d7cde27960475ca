package io.convoy.engine.cassandra.reaper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.RepairStatus;
import io.convoy.engine.cassandra.model.RepairStatus.State;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Repairs a keyspace through an imitation of Reaper 4.2. */
class ReaperRepairTest {

    private final ScriptedReaper server = new ScriptedReaper();
    private final ReaperRepair repair = new ReaperRepair(server.connect());
    private ReaperRepairProgress progress = ReaperRepairProgress.start();

    ReaperRepairTest() throws IOException {}

    @AfterEach
    void stopReaper() {
        server.close();
    }

    @Test
    void aRunWhoseCreationWasNotAnsweredIsFoundAndNotCreatedAgain() {
        server.losesAnswers = true;
        assertThatThrownBy(() -> advance(true)).isInstanceOf(UnreachableException.class);
        server.losesAnswers = false;

        assertThat(advance(true).state()).isEqualTo(State.RUNNING);
        assertThat(listStates()).containsExactly("RUNNING");
    }

    @Test
    void aRunIsLimitedToTheChosenDatacenters() {
        repair.advance(
                "My _Shop", "shop", server.listTables(), Set.of("gcp-east"), progress, true, next -> progress = next);

        assertThat(server.run("0").path("datacenters"))
                .extracting(JsonNode::asText)
                .containsExactly("gcp-east");
    }

    @Test
    void convoyResumesOnlyTheRunsThatItHasPaused() {
        advance(true);
        advance(false);
        assertThat(listStates()).containsExactly("PAUSED");
        advance(true);
        assertThat(listStates()).containsExactly("RUNNING");

        server.run("0").put("state", "PAUSED");
        assertThat(advance(true).detail()).contains("resume it there");
        assertThat(listStates()).containsExactly("PAUSED");
    }

    @Test
    void anErrorStopsTheRepairOnceAndTheSameRunThenContinues() {
        advance(true);
        server.run("0")
                .put("state", "ERROR")
                .put("last_event", "The topology has changed")
                .put("segments_repaired", 3);

        assertThat(advance(true))
                .isEqualTo(new RepairStatus(
                        State.STOPPED, 0.75, "Reaper's run 0 ended with an error (The topology has changed)"));
        assertThat(advance(true).state()).isEqualTo(State.RUNNING);
        assertThat(listStates()).containsExactly("RUNNING");
    }

    @Test
    void anAbortedOrForgottenRunIsReplacedAndNeverCountsAsDone() {
        advance(true);
        server.run("0").put("state", "ABORTED");
        assertThat(advance(true).state()).isEqualTo(State.STOPPED);
        advance(true);
        assertThat(listStates()).containsExactly("ABORTED", "RUNNING");

        server.runs.clear();
        assertThat(advance(true).state()).isEqualTo(State.RUNNING);
        assertThat(listStates()).containsExactly("RUNNING");
    }

    @Test
    void theTablesThatReaperLeftOutAreRepairedBeforeTheKeyspaceIsDone() {
        server.timeWindowTables.add("events");
        assertThat(finishRun("0").state()).isEqualTo(State.RUNNING);

        assertThat(finishRun("1"))
                .isEqualTo(
                        new RepairStatus(
                                State.DONE,
                                1,
                                "Reaper's run 0 repaired all 4 segments; Reaper's run 1 repaired all 4 segments of tables that the first run left out: events"));
    }

    @Test
    void manyTablesTakeSeveralRunsAndNewTablesDoNotProlongTheRepair() {
        IntStream.range(0, 130).forEach(number -> server.timeWindowTables.add("events" + number));
        finishRun("0");
        server.timeWindowTables.add("later");

        assertThat(finishRun("1").state()).isEqualTo(State.RUNNING);
        assertThat(finishRun("2").state()).isEqualTo(State.DONE);
        assertThat(server.run("2").path("column_families")).hasSize(30);
    }

    @Test
    void aRemainingTableThatIsDroppedNeedsNoOperator() {
        server.timeWindowTables.add("events");
        finishRun("0");
        advance(true);
        server.timeWindowTables.clear();

        assertThat(advance(true).state()).isEqualTo(State.WAITING);
        assertThat(advance(true).state()).isEqualTo(State.DONE);
        assertThat(listStates()).containsExactly("DONE", "ABORTED");
    }

    @Test
    void aTableThatReaperLeftOutTwiceStopsTheRepair() {
        server.timeWindowTables.add("events");
        finishRun("0");
        advance(true);
        server.run("1").putArray("blacklisted_tables").add("events");

        assertThat(finishRun("1"))
                .isEqualTo(new RepairStatus(State.STOPPED, 0, "Reaper's run 1 left out the tables events"));
    }

    @Test
    void anIncrementalRunOfAnEarlierReleaseNeverCountsAsDone() throws IOException {
        server.addRun("0", "DONE").put("incremental_repair", true);
        progress = JsonMapper.builder()
                .findAndAddModules()
                .build()
                .readValue("{\"cause\":\"c\",\"runId\":\"0\",\"mayResume\":false}", ReaperRepairProgress.class);

        assertThat(advance(true).state()).isEqualTo(State.STOPPED);
        assertThat(finishRun("1").state()).isEqualTo(State.DONE);
    }

    @Test
    void theKeyspacesOtherJobsArePausedOnlyWhileTheRepairRuns() {
        server.addSchedule("a", "ACTIVE");
        server.addSchedule("b", "PAUSED");
        server.addSchedule("c", "ACTIVE").put("keyspace_name", "other");
        server.addRun("0", "RUNNING").put("repair_unit_id", "1");
        Map<String, String> before = server.scheduleStates();

        for (Runnable interruption : List.<Runnable>of(
                () -> advance(false),
                () -> repair.stop(progress, false, next -> progress = next),
                () -> finishRun("1"))) {
            advance(true);
            assertThat(server.scheduleStates().values()).containsExactly("PAUSED", "PAUSED", "ACTIVE");
            assertThat(listStates()).containsExactly("PAUSED", "RUNNING");

            interruption.run();
            assertThat(server.scheduleStates()).isEqualTo(before);
            assertThat(listStates()).startsWith("RUNNING");
        }
    }

    @Test
    void aConflictInReaper2FailsWithARemedy() {
        server.isVersion2 = true;
        server.addSchedule("a", "ACTIVE");

        assertThat(advance(true)).asString().contains("FAILED", "delete the schedule");
    }

    @Test
    void anExpiredTokenIsReplacedWithinThePoll() {
        advance(true);
        server.token = "head.body.second";

        assertThat(advance(true).state()).isEqualTo(State.RUNNING);
    }

    @Test
    void punctuationDistinguishesClusters() {
        assertThat(server.connect().findClusterName("Orders-11")).contains("orders-11");
        assertThat(server.connect().findClusterName("orders-1-1")).contains("orders-1-1");
        assertThat(server.connect().findClusterName("orders.11")).isEmpty();
    }

    private RepairStatus finishRun(String id) {
        advance(true);
        server.run(id).put("state", "DONE");
        return advance(true);
    }

    private RepairStatus advance(boolean mayRun) {
        return repair.advance(
                "My _Shop", "shop", server.listTables(), Set.of(), progress, mayRun, next -> progress = next);
    }

    private List<String> listStates() {
        return List.copyOf(server.runStates().values());
    }
}

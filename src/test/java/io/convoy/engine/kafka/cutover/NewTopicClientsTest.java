package io.convoy.engine.kafka.cutover;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Topics come and go during the cutover, and Kafka places them on old brokers too. */
class NewTopicClientsTest {

    private final ScriptedClients clients = new ScriptedClients();

    @Test
    void theCutoverAsksForAnAnswerButObjectsToNoClient() {
        clients.poll();
        clients.replicaHolders.add(1);
        clients.counters.put("shop", true);

        Outcome outcome = clients.pollBeyondQuietTime();

        assertThat(((Outcome.NeedsOperator) outcome).request().need()).isEqualTo(OperatorRequest.Need.CONFIRMATION);
        assertThat(outcome.toString()).contains("shop");
        assertThat(ScriptedClients.listObjectionNames(outcome)).isEmpty();
    }

    @Test
    void aReplicaOnAnotherBrokerExplainsNoRequest() {
        clients.poll();
        clients.replicaHolders.add(2);
        clients.counters.put("shop", true);

        assertThat(ScriptedClients.listObjectionNames(clients.poll())).containsExactly("client:shop");
    }

    @Test
    void onceTheBrokerIsEmptyAgainOnlyTheClientsOfThatTimeMayContinue() {
        clients.replicaHolders.add(1);
        clients.counters.put("shop", true);
        clients.poll();
        clients.replicaHolders.remove(1);
        clients.advanceTime(Duration.ofMinutes(6));
        clients.poll();

        clients.counters.put("export", false);

        assertThat(ScriptedClients.listObjectionNames(clients.poll())).containsExactly("client:export");
    }

    @Test
    void theRetirementProceedsAndItsEvidenceNamesTheClient() {
        assertThat(clients.pollBeyondQuietTime()).isInstanceOf(Outcome.Done.class);
        clients.advanceTime(Duration.ofDays(1));
        clients.replicaHolders.add(1);
        clients.counters.put("shop", false);

        assertThat(clients.checkBeforeRetirement()).isEmpty();
        assertThat(clients.notes().listMeasurements().toString()).contains("shop", "not judged");
    }

    @Test
    void aTopicThatWasDeletedWhileTheRunRestedExplainsOnlyTheRequestsOfItsTime() {
        clients.pollBeyondQuietTime();
        clients.replicaHolders.add(1);
        clients.rest(Duration.ofHours(4));
        clients.counters.put("shop", false);
        clients.replicaHolders.remove(1);
        clients.rest(Duration.ofMinutes(55));

        assertThat(clients.checkBeforeRetirement()).isEmpty();

        clients.rest(Duration.ofHours(2));
        assertThat(ScriptedClients.listObjectionNames(
                        clients.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:shop");
    }

    @Test
    void aStoppedProducerIsNotReportedWhenOneOfItsTopicsIsDeleted() {
        clients.producers.put("7", 500L);
        assertThat(clients.pollBeyondQuietTime()).isInstanceOf(Outcome.Done.class);

        clients.producers.put("7", 200L);
        assertThat(clients.checkBeforeRetirement()).isEmpty();

        clients.advanceTime(Duration.ofMinutes(1));
        clients.lastRecordTimestamp++;
        assertThat(clients.checkBeforeRetirement()).as("after a write").isPresent();
    }
}

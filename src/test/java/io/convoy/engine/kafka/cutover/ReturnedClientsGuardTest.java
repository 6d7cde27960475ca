package io.convoy.engine.kafka.cutover;

import static io.convoy.engine.kafka.cutover.ScriptedClients.listObjectionNames;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.clients.GroupMember;
import io.convoy.migration.execution.run.Outcome;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReturnedClientsGuardTest {

    private final ScriptedClients cluster = new ScriptedClients();

    @Test
    void letsTheBrokersStopIfNothingHasChangedSinceTheCutover() {
        cluster.pollBeyondQuietTime();
        cluster.advanceTime(Duration.ofDays(3));

        assertThat(cluster.checkBeforeRetirement()).isEmpty();
        assertThat(cluster.notes().listMeasurements()).hasSize(3);
    }

    @Test
    void objectsToAClientThatAskedAnOldBrokerAfterTheCutoverUntilItIsWaived() {
        cluster.pollBeyondQuietTime();
        cluster.counters.put("nightly-export", false);

        Outcome objection = cluster.checkBeforeRetirement().orElseThrow();
        cluster.counters.clear();

        assertThat(listObjectionNames(objection)).containsExactly("client:nightly-export");
        assertThat(cluster.checkBeforeRetirement())
                .as("after its counter has expired")
                .isPresent();
        cluster.waiveObjections(objection);
        assertThat(cluster.checkBeforeRetirement()).isEmpty();
    }

    @Test
    void aCounterThatOutlivesItsHourProvesANewRequest() {
        cluster.counters.put("reports", false);
        assertThat(cluster.pollBeyondQuietTime()).isInstanceOf(Outcome.Done.class);
        cluster.advanceTime(Duration.ofHours(2));

        assertThat(listObjectionNames(cluster.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:reports");
    }

    @Test
    void objectsToAProducerThatWasOnlyIdleDuringTheCutoverAlsoWhenItIsIdleAgain() {
        cluster.producers.put("7", 10L);
        assertThat(cluster.pollBeyondQuietTime()).isInstanceOf(Outcome.Done.class);
        cluster.producers.put("7", 11L);

        assertThat(listObjectionNames(cluster.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:producer-id=7");
        cluster.advanceTime(Duration.ofMinutes(1));
        assertThat(listObjectionNames(cluster.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:producer-id=7");
    }

    @Test
    void anAnswerCoversWhatWasKnownThenButNoNewClient() {
        cluster.counters.put("monitoring", true);
        cluster.producers.put("7", 10L);
        cluster.pollWithConfirmation();
        cluster.producers.put("7", 11L);
        cluster.counters.put("nightly-export", false);

        assertThat(listObjectionNames(cluster.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:nightly-export");
    }

    @Test
    void aBrokerThatCannotBeReadIsAnObjectionUnlessTheAnswerCoveredThat() {
        cluster.pollBeyondQuietTime();
        cluster.jmxFailures.add("JMX of old-1 cannot be read");
        assertThat(listObjectionNames(cluster.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:(unobserved)");

        cluster.pollWithConfirmation();

        assertThat(cluster.checkBeforeRetirement()).isEmpty();
    }

    @Test
    void keepsCheckingWhileAllBrokersRunAndStopsOnceOneHasStopped() {
        cluster.pollBeyondQuietTime();
        assertThat(cluster.checkBeforeRetirement()).isEmpty();
        cluster.counters.put("late", true);
        cluster.advanceTime(Duration.ofMinutes(1));
        assertThat(cluster.checkBeforeRetirement()).isPresent();

        cluster.liveBrokers.remove(1);

        assertThat(cluster.checkBeforeRetirement()).isEmpty();
    }

    @Test
    void withoutNotesOfTheCutoverOnlyRequestsCount() {
        cluster.members.add(new GroupMember("orders-uuid-2", "billing", "orders", "10.0.0.2"));
        cluster.producers.put("7", 10L);
        cluster.counters.put("reports", true);

        assertThat(listObjectionNames(cluster.checkBeforeRetirement().orElseThrow()))
                .containsExactly("client:reports");
    }
}

package io.convoy.cassandra.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientHabitsTest {

    private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);
    private static final KnownTools REAPER = new KnownTools(List.of(), List.of("reaper_db"));

    @Test
    void onlyWhatCameBetweenTwoSamplesCounts() {
        ClientHabits habits = between(Map.of("Read-QUORUM", 1_000L), Map.of("Read-QUORUM", 1_005L, "Write-QUORUM", 1L));

        assertThat(habits.perMinute(CrossingLevel.QUORUM)).containsExactly(Map.entry("n1", 12L));
        assertThat(habits.perMinute(CrossingLevel.ALL)).isEmpty();
    }

    @Test
    void aNodeThatWasRestartedBeginsAtZero() {
        ClientHabits habits = between(Map.of("Write-ALL", 1_000L), Map.of("Write-ALL", 2L));

        assertThat(habits.perMinute(CrossingLevel.ALL)).containsExactly(Map.entry("n1", 4L));
    }

    @Test
    void whatCassandraItselfAsksIsNoClients() {
        ClientHabits habits = between(
                Map.of(),
                Map.of(
                        "Read-QUORUM",
                        9L,
                        "Read/system_auth",
                        9L,
                        RequestCounts.ROLE_READS,
                        9L,
                        RequestCounts.LOGINS,
                        3L,
                        "Write-EACH_QUORUM",
                        1L,
                        "Write/system_auth",
                        1L,
                        "Read-ONE",
                        6L,
                        "Read/system",
                        4L,
                        "Read/system_schema",
                        2L));

        for (CrossingLevel level : CrossingLevel.values()) {
            assertThat(habits.perMinute(level)).isEmpty();
        }
    }

    @Test
    void transactionsCountFromTheNodesStartBecauseTheyMayBeRare() {
        Map<String, Long> counts = Map.of("CASWrite", 3L, "Prepare/shop", 1L, "Prepare/reaper_db", 2L);

        assertThat(between(counts, counts).without(REAPER).transactionKeyspaces())
                .containsExactly("shop");
    }

    @Test
    void transactionsThatNoReplicaRemembersAreNotTakenAsNone() {
        assertThat(between(Map.of(), Map.of("CASWrite", 3L)).transactionKeyspaces())
                .containsExactly(ClientHabits.UNKNOWN_KEYSPACE);
    }

    @Test
    void reaperAtQuorumAndSerialIsNoClient() {
        ClientHabits habits = between(
                Map.of(),
                Map.of(
                        "Read-QUORUM",
                        4L,
                        "Read/reaper_db",
                        4L,
                        "Write-SERIAL",
                        5L,
                        "CASWrite",
                        5L,
                        "Prepare/reaper_db",
                        4L));

        assertThat(habits.perMinute(CrossingLevel.SERIAL)).isNotEmpty();
        assertThat(habits.without(REAPER).perMinute(CrossingLevel.SERIAL)).isEmpty();
        assertThat(habits.without(REAPER).perMinute(CrossingLevel.QUORUM)).isEmpty();
        assertThat(habits.without(REAPER).transactionKeyspaces()).isEmpty();
    }

    @Test
    void anApplicationAtSerialIsSeenBesideReaper() {
        ClientHabits habits =
                between(Map.of(), Map.of("Write-SERIAL", 50L, "Prepare/reaper_db", 4L, "Prepare/shop", 46L));

        assertThat(habits.without(REAPER).perMinute(CrossingLevel.SERIAL)).containsExactly(Map.entry("n1", 92L));
    }

    @Test
    void lookupsOfOrdinaryRolesDoNotHideASlowClientAtQuorum() {
        ClientHabits habits =
                between(Map.of(), Map.of("Read-QUORUM", 2L, "Read/system_auth", 45L, RequestCounts.ROLE_READS, 15L));

        assertThat(habits.perMinute(CrossingLevel.QUORUM)).containsExactly(Map.entry("n1", 4L));
    }

    @Test
    void lookupsOfAConnectedDefaultRoleAreNoClient() {
        RequestCounts counts = new RequestCounts(
                Map.of("Read-QUORUM", 15L, RequestCounts.ROLE_READS, 15L),
                Map.of(),
                new RequestCounts.Authentication("LOCAL_QUORUM", "EACH_QUORUM", true));

        assertThat(counts.at(CrossingLevel.QUORUM, KnownTools.NONE)).isZero();
    }

    @Test
    void aDriversReadBetweenTwoReadingsOfANodeIsNoClient() {
        RequestCounts earlier = new RequestCounts(
                Map.of("Read-ONE", 10L, "Read/system", 11L),
                Map.of("Read/system", 10L),
                RequestCounts.Authentication.DEFAULT);
        RequestCounts now = new RequestCounts(Map.of("Read-ONE", 11L, "Read/system", 11L));

        assertThat(now.since(earlier).at(CrossingLevel.ONE, KnownTools.NONE)).isZero();
    }

    @Test
    void aJobOutsideTheSamplesShowsInTheCountsSinceTheStart() {
        Map<String, Long> counts = Map.of("Write-ALL", 3L, "Read-QUORUM", 900L, RequestCounts.ROLE_READS, 900L);
        ClientHabits habits = between(counts, counts);

        assertThat(habits.perMinute(CrossingLevel.ALL)).isEmpty();
        assertThat(habits.wasUsed(CrossingLevel.ALL)).isTrue();
        assertThat(habits.wasUsed(CrossingLevel.QUORUM))
                .as("the default role's long session")
                .isFalse();
    }

    @Test
    void theHistoryOfRepairsIsNoClient() {
        assertThat(between(Map.of(), Map.of("Write-ONE", 8L, "Write/system_distributed", 8L))
                        .perMinute(CrossingLevel.ONE))
                .isEmpty();
    }

    @Test
    void aDroppedTableIsNoRestart() {
        ClientHabits habits = between(
                Map.of("Read-QUORUM", 90L, "Read/scratch", 50L), Map.of("Read-QUORUM", 90L, "Read/scratch", 1L));

        assertThat(habits.perMinute(CrossingLevel.QUORUM)).isEmpty();
    }

    @Test
    void aNodeThatIsNewInTheSecondSampleSaysNothingYet() {
        ClientHabits habits = ClientHabits.between(
                Map.of(), Map.of("n2", new RequestCounts(Map.of("Read-QUORUM", 50L))), HALF_A_MINUTE);

        assertThat(habits.perMinute(CrossingLevel.QUORUM)).isEmpty();
        assertThat(habits.lately()).isEmpty();
    }

    private static ClientHabits between(Map<String, Long> earlier, Map<String, Long> now) {
        return ClientHabits.between(
                Map.of("n1", new RequestCounts(earlier)), Map.of("n1", new RequestCounts(now)), HALF_A_MINUTE);
    }
}

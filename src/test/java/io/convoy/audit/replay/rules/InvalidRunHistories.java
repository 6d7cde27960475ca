package io.convoy.audit.replay.rules;

import static io.convoy.audit.replay.rules.AuditHistoryBuilder.runIdOf;
import static io.convoy.audit.replay.rules.HistoryFixtures.PASSES_RETURN;
import static io.convoy.audit.replay.rules.HistoryFixtures.frozenSchema;
import static io.convoy.audit.replay.rules.HistoryFixtures.permitDetails;
import static io.convoy.audit.replay.rules.HistoryFixtures.withLimitRule;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/**
 * Provides audit histories that exceed a limit or mishandle a run, an attempt or a lease. Each case has the violated
 * rule, a part of the expected message, and the history.
 */
final class InvalidRunHistories {

    private InvalidRunHistories() {}

    static Stream<Arguments> all() {
        return Stream.of(
                violationCase(
                        "limit",
                        "limit of 1 cluster at once in fleet: 1 were taken, it takes 1 more (migrating or soaking: a)",
                        AuditHistoryBuilder.of("{'waves':[{'name':'pilot','select':'name=*'}]}", "a", "b")
                                .startRun("a")
                                .startRun("b")),
                violationCase(
                        "limit",
                        "limit of 5 nodes at once in region aws/eu: 3 were taken, it takes 3 more",
                        withLimitRule("{'by':'region','nodes':5}").startRun("a").startRun("b")),
                violationCase(
                        "limit",
                        "limit of 100MiB/s at once in region aws/eu",
                        withLimitRule("{'by':'region','only':'aws/eu','bytesPerSecond':'100MiB'}")
                                .startRun("a")
                                .startRun("b")),
                violationCase(
                        "limit",
                        "limit of 2 clusters",
                        AuditHistoryBuilder.of(
                                        "{'limits':{'onCall':{'people':1,'clustersEach':2}},'waves':[{'name':'pilot','select':'name=*'}]}",
                                        "a",
                                        "b",
                                        "c")
                                .startRun("a")
                                .startRun("b")
                                .startRun("c")),
                violationCase(
                        "limit",
                        "migrating or soaking: a",
                        AuditHistoryBuilder.of(
                                        "{'waves':[{'name':'pilot','select':'name=*','clusterSoak':'PT1H'}]}", "a", "b")
                                .migrateCluster("a")
                                .startRun("b")),
                violationCase(
                        "limit",
                        "limit of 2 clusters",
                        AuditHistoryBuilder.withOneWave("a", "b", "c")
                                .startRun("a")
                                .startRun("b")
                                .changeProgram("{'limits':{'clusters':2},'waves':[{'name':'pilot','select':'name=*'}]}")
                                .startRun("c")),
                violationCase(
                        "past-return",
                        "limit of 1 cluster past the point of no return at once in fleet",
                        withLimitRule("{'by':'fleet','pastReturn':1}")
                                .startRun("a")
                                .startRun("b")
                                .beginStep("a", "point", PASSES_RETURN)
                                .beginStep("b", "point", PASSES_RETURN)),
                violationCase(
                        "one-run",
                        "while run run-of-a has not ended",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .addEntry("run.created", "a", Map.of("run", "x", "planDigest", "plan-of-a"))),
                violationCase(
                        "admitted",
                        "was never admitted",
                        AuditHistoryBuilder.withOneWave("a").createRun("a").beginStep("a", "one")),
                violationCase(
                        "admitted",
                        "which ended by entry 7",
                        AuditHistoryBuilder.withOneWave("a").migrateCluster("a").beginStep("a", "one")),
                violationCase(
                        "standing",
                        "is stopped (run.paused, entry 6",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .addEntry("run.paused", "a", Map.of("run", runIdOf("a")))
                                .beginStep("a", "one")),
                violationCase(
                        "standing",
                        "is stopped (run.asked-to-pause, entry 6",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .addEntry("run.asked-to-pause", "a", Map.of("run", runIdOf("a"), "withWave", false))
                                .beginStep("a", "one")),
                violationCase(
                        "standing",
                        "step.gave-up",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .beginStep("a", "one")
                                .endStep("step.gave-up", "a", "one")
                                .beginStep("a", "one", Map.of("attempt", 2))),
                violationCase(
                        "once",
                        "is begun a second time",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .beginStep("a", "one")
                                .beginStep("a", "one")),
                violationCase(
                        "once",
                        "is begun, and the one before is number 0",
                        AuditHistoryBuilder.withOneWave("a").startRun("a").beginStep("a", "one", Map.of("attempt", 2))),
                violationCase(
                        "once",
                        "before attempt 1 has ended",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .beginStep("a", "one")
                                .beginStep("a", "one", Map.of("attempt", 2))),
                violationCase(
                        "once",
                        "although the step was done by entry 7",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .beginStep("a", "one")
                                .endStep("step.done", "a", "one")
                                .beginStep("a", "one", Map.of("attempt", 2))),
                violationCase(
                        "once",
                        "before step one has ended",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .beginStep("a", "one")
                                .beginStep("a", "two")),
                violationCase(
                        "once",
                        "its run's rollback was started by entry 6",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .addEntry("run.rolling_back", "a", Map.of("run", runIdOf("a")))
                                .beginStep("a", "one")),
                violationCase(
                        "once",
                        "step.done of step one, of which no attempt is under way",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .beginStep("a", "one")
                                .endStep("step.done", "a", "one")
                                .endStep("step.done", "a", "one")),
                violationCase(
                        "once",
                        "which is not under way",
                        AuditHistoryBuilder.withOneWave("a").migrateCluster("a").endStep("step.done", "a", "one")),
                violationCase(
                        "schema-freeze",
                        "schema-permit.granted under the schema freeze that has been active since entry 6",
                        frozenSchema()
                                .addEntry("schema-permit.granted", "cluster:a", permitDetails("2026-03-02T08:30:00Z"))
                                .addEntry("schema-freeze.released", "cluster:a", Map.of("run", runIdOf("a")))),
                violationCase(
                        "schema-freeze",
                        "while permit p is open",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .addEntry("schema-permit.granted", "cluster:a", permitDetails("2026-03-02T08:30:00Z"))
                                .addEntry("schema-freeze.requested", "cluster:a", Map.of("run", runIdOf("a")))
                                .addEntry("schema-freeze.enforced", "cluster:a", Map.of("run", runIdOf("a")))),
                violationCase(
                        "lease",
                        "the schema freeze of run run-of-a, taken by entry 6",
                        frozenSchema().beginStep("a", "one").endStep("step.done.last", "a", "one")),
                violationCase(
                        "lease",
                        "the throttle of run run-of-a",
                        AuditHistoryBuilder.withOneWave("a")
                                .startRun("a")
                                .addEntry("throttle.set", "cluster:a", Map.of("run", runIdOf("a")))
                                .beginStep("a", "one")
                                .endStep("step.done.last", "a", "one")),
                violationCase(
                        "lease",
                        "run x takes the schema freeze that run run-of-a holds",
                        frozenSchema().addEntry("schema-freeze.requested", "cluster:a", Map.of("run", "x"))),
                violationCase(
                        "form",
                        "program.changed cannot be read",
                        AuditHistoryBuilder.withOneWave().changeProgram("{nothing")));
    }

    private static Arguments violationCase(String rule, String expectedMessage, AuditHistoryBuilder history) {
        return Arguments.of(rule, expectedMessage, history);
    }
}

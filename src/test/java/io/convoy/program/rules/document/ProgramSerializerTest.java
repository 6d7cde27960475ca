package io.convoy.program.rules.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.program.rules.model.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramSerializerTest {

    private static final String FULL = """
            apiVersion: convoy/v1
            kind: Program
            limits:
              clusters: 8
              onCall: {people: 3, clustersEach: 2}
              rules:
                - {by: region, only: aws/us-east-1, clusters: 3}
                - {by: link, bytesPerSecond: 400MiB}
                - {by: "label:customer", nodes: 40, pastReturn: 1}
            windows:
              - {name: nights, select: "tier=gold; nodes>3", timeZone: Europe/Berlin, days: [MONDAY], from: "22:00", to: "04:00"}
              - {name: weekends, cron: "0 6 * * 6", lasts: PT12H}
            freezes:
              - {name: year-end, timeZone: Asia/Tokyo, from: 2026-12-20, to: 2027-01-05, reason: closing}
            waves:
              - {name: pilots, clusters: [a, b], pilots: 1, soak: P2D, clusterSoak: PT6H, failures: {count: 0}}
              - {name: rest, select: "kind=kafka", order: LONGEST_FIRST, after: [pilots], notBefore: 2026-12-01T00:00:00Z}
            dependencies:
              - {clusters: kind=cassandra, after: kind=kafka, sharing: "label:app"}
            failures: {share: 0.1}
            pace: {bytesPerSecondPerNode: 30MiB, preparation: PT1H, answers: 4h}
            """;

    @Test
    void aProgramSurvivesSerialization() {
        Program program = ProgramSerializer.parse(FULL);

        assertThat(ProgramSerializer.parse(ProgramSerializer.toJson(program))).isEqualTo(program);
        assertThat(ProgramSerializer.parse(ProgramSerializer.toYaml(program))).isEqualTo(program);
    }

    @Test
    void anEmptyProgramMovesOneClusterAtATime() {
        assertThat(ProgramSerializer.parse("{}")).isEqualTo(Program.EMPTY);
    }

    @Test
    void everyProblemHasItsLineAndColumn() {
        Refusal refusal = catchThrowableOfType(Refusal.class, () -> ProgramSerializer.parse("""
                limits: {clusters: 2}
                waves:
                  - name: one
                    after:
                      - two
                  - name: one
                windows:
                  - name: n
                    from: '22:00'
                """));
        Refusal rules = catchThrowableOfType(Refusal.class, () -> ProgramSerializer.parse("""
                limits: {clusters: 2}
                waves:
                  - name: one
                  - name: one
                """));

        assertThat(refusal.problems().get(0).line()).isEqualTo(8);
        assertThat(rules.problems().get(0).line()).isEqualTo(4);
        assertThat(rules.problems().get(0).column()).isPositive();
    }

    @Test
    void aSyntaxErrorIsReportedAtItsLocation() {
        Refusal refusal = catchThrowableOfType(
                Refusal.class,
                () -> ProgramSerializer.parse("limits: {clusters: 2}\nwaves:\n  - name: a\n   soak: P1D\n"));

        assertThat(refusal.problems().get(0).line()).isEqualTo(4);
        assertThat(refusal.problems().get(0).message()).startsWith("This is neither YAML nor JSON: ");
    }

    @Test
    void aSecondDocumentIsNotSilentlyIgnored() {
        Refusal refusal = catchThrowableOfType(
                Refusal.class, () -> ProgramSerializer.parse("limits: {clusters: 2}\n---\nwaves: [{name: a}]\n"));

        assertThat(refusal.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isEqualTo(2);
            assertThat(problem.message()).startsWith("A second document starts here");
        });
    }

    @Test
    void anAliasIsNotMistakenForText() {
        Refusal refusal = catchThrowableOfType(Refusal.class, () -> ProgramSerializer.parse("""
                waves:
                  - {name: a, select: &kafka kind=kafka}
                  - {name: b, select: *kafka}
                """));

        assertThat(refusal.problems())
                .extracting(problem -> problem.line() + ":" + problem.column() + " " + problem.message())
                .containsExactly(
                        "2:23 '&kafka' is an anchor: remove it, and write out what it is used for",
                        "3:23 '*kafka' is an alias: write the value out");
    }

    @Test
    void anInventoryIsRecognised() {
        assertThat(catchThrowableOfType(
                        Refusal.class,
                        () -> ProgramSerializer.parse("apiVersion: convoy/v1\nkind: Inventory\nfleet: x\n")))
                .hasMessageContaining("This is an inventory");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "limits: {clutsers: 2}|/limits/clutsers|There is no 'clutsers' here: write one of clusters, onCall, rules",
                "limits: {clusters: 0}|/limits/clusters|A limit of 0 would never let a cluster move: write 1 or more",
                "limits: {onCall: {people: 0, clustersEach: 2}}|/limits/onCall|No cluster would ever start",
                "limits: {rules: [{by: region, nodes: 0}]}|/limits/rules/0|A limit of 0 nodes would never let anything"
                        + " move",
                "pace: {answers: -PT1H}|/pace/answers|Write a duration from 0s to 365d",
                "windows: [{name: w, cron: 0 1 * * *, lasts: 1h, work: copies}]|/windows/0/work|'copies' is not valid here: write one of all, copy",
                "pace: {bytesPerSecondPerNode: 0B}|/pace/bytesPerSecondPerNode|The rate must be 1B or more",
                "limits: {rules: [{by: colour, clusters: 1}]}|/limits/rules/0/by|'colour' is not a property that"
                        + " clusters are counted by",
                "limits: {rules: [{by: region}]}|/limits/rules/0|It limits nothing: set clusters, nodes",
                "windows: [{name: n, timeZone: Mars/Olympus, from: '1:00', to:"
                        + " '2:00'}]|/windows/0/timeZone|'Mars/Olympus' is not valid here: write a time zone",
                "windows: [{name: n, from: '22:00'}]|/windows/0|Window 'n' needs either from and to",
                "windows: [{name: n, cron: '61 * * * *', lasts: PT1H}]|/windows/0|'61 * * * *' is not a cron expression of",
                "windows: [{name: n, cron: '@daily', lasts: PT1H}]|/windows/0|'@daily' is not a cron expression of",
                "windows: [{name: n, cron: '0 0 31 2 *', lasts: PT1H}]|/windows/0/cron|'0 0 31 2 *' never comes",
                "limits: {clusters: 1.5}|/limits/clusters|'1.5' is not valid here: write a whole number",
                "freezes: [{name: f, from: 2026-12-02, to: 2026-12-01}]|/freezes/0|Freeze 'f' ends (2026-12-01) before"
                        + " it begins",
                "waves: [{name: one, select: 'colour=red'}]|/waves/0/select|'colour' is not a property that clusters"
                        + " are counted by",
                "waves: [{name: one, select: 'nodes<many'}]|/waves/0/select|'many' is not a number of nodes",
                "waves: [{name: one, select: 'tier==gold'}]|/waves/0/select|'tier==gold' has no value to compare with:"
                        + " write one =",
                "waves: [{name: one, after: [two]}]|/waves/0/after|There is no wave 'two'",
                "waves: [{name: a, after: [b]}, {name: b, after: [a]}]|/waves/0/after|These waves wait for each other",
                "waves: [{name: a, clusters: [x]}, {name: b, clusters: [x]}]|/waves/1/clusters|Cluster 'x' is in two waves",
                "failures: {share: 1.5}|/failures/share|Write a share from 0 to 1, not 1.5",
                "waves: {}|/waves|Write a list here",
                "waves: [a]|/waves/0|Write keys with values here",
                "waves: [{select: tier=gold}]|/waves/0/name|'name' is missing",
                "dependencies: [{clusters: kind=kafka}]|/dependencies/0/after|'after' is missing",
                "kind: Fleet|/kind|kind is Program here, not 'Fleet'",
                "apiVersion: convoy/v2|/apiVersion|apiVersion is convoy/v1 here",
                "windows: [{name: n, days: [Mon], from: '1:00', to: '2:00'}]|/windows/0/days/0|'Mon' is not valid here: write"
                        + " one of MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY, SATURDAY, SUNDAY; did you mean 'MONDAY'?",
                "pace: {bytesPerSecondPerNode: 40MB}|/pace/bytesPerSecondPerNode|'40MB' is not valid here: write a size"
                        + " such as 400MiB",
                "waves: [{name: a}, ~]|/waves/1|This entry is empty: complete it, or remove it",
                "waves: [{name: a, clusters: [7]}]|/waves/0/clusters/0|This is not valid here: write the name of a cluster",
                "waves: [{name: a, select: {kind: kafka}}]|/waves/0/select/text|Write conditions as one text",
                "waves: [{name: a, select: 'kind=kafka, tier=gold'}]|/waves/0/select|'kind=kafka, tier=gold' has a comma"
                        + " between conditions: write ';' there",
                "waves: [{name: a, soak: soon}]|/waves/0/soak|'soon' is not valid here: write a length of time",
            })
    void anInvalidValueIsReportedWithItsLocation(String text, String pointer, String message) {
        Refusal refusal = catchThrowableOfType(Refusal.class, () -> ProgramSerializer.parse(text));

        assertThat(refusal.problems()).isNotEmpty();
        Problem problem = refusal.problems().get(0);
        assertThat(problem.pointer()).isEqualTo(pointer);
        assertThat(problem.message()).startsWith(message == null ? "" : message).doesNotContain("java.");
    }
}

package io.convoy.program.rules.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ClusterName;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.ProgramMember;
import io.convoy.program.rules.selection.Dimension;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrerequisitesTest {

    @ParameterizedTest
    @ValueSource(strings = {"", ", sharing: team"})
    void aRuleAddsOneEdgeForEachCluster(String sharing) {
        ProgramRoster roster = createRoster(4_000, "clusters: kind=cassandra, after: kind=kafka" + sharing);

        assertThat(Stream.concat(
                                roster.prerequisiteGroups().stream(),
                                roster.members().stream().map(ProgramMember::afterGroups))
                        .mapToInt(List::size)
                        .sum())
                .isEqualTo(4_000);
        assertThat(roster.findDependencyCycle()).isEmpty();
    }

    @Test
    void aClusterWaitsForThoseWithItsValueButNotForItself() {
        ProgramRoster roster = createRoster(6, "clusters: '', after: kind=kafka, sharing: team");

        assertThat(roster.members())
                .map(member -> member + " after "
                        + member.afterGroups().stream()
                                .flatMap(group -> roster.prerequisiteGroups().get(group).stream())
                                .map(roster.members()::get)
                                .toList())
                .containsExactly(
                        "c0 after []", "c2 after []", "c4 after []", "c1 after [c4]", "c3 after [c0]", "c5 after [c2]");
    }

    @Test
    void twoClustersOnBothSidesOfARuleFormACycle() {
        assertThat(createRoster(4, "clusters: '', after: kind=kafka").findDependencyCycle())
                .map(ClusterName::value)
                .containsExactlyInAnyOrder("c0", "c2");
    }

    @Test
    void aCyclicRuleStoresNoPairsOfClusters() {
        ProgramRoster roster = createRoster(4_096, "clusters: '', after: ''");

        assertThat(roster.prerequisiteGroups().stream().mapToInt(List::size).sum())
                .isEqualTo(13 * 4_096);
        assertThat(roster.members().get(77).afterGroups().stream()
                        .flatMap(group -> roster.prerequisiteGroups().get(group).stream()))
                .hasSize(4_095)
                .doesNotHaveDuplicates()
                .doesNotContain(77);
        assertThat(roster.findDependencyCycle()).hasSize(2);
    }

    @Test
    void theClustersThatAPilotWaitsForFollowTheirOwnWavesPilots() {
        String program = """
                waves:
                  - {name: streams, select: kind=kafka, order: LONGEST_FIRST, pilots: 1}
                  - {name: stores, select: kind=cassandra, pilots: 1}
                dependencies: [{clusters: kind=cassandra, after: kind=kafka, sharing: team}]
                """;

        assertThat(parseRoster(6, program).members())
                .map(ProgramMember::toString)
                .containsExactly("c0", "c4", "c2", "c1", "c3", "c5");
    }

    private static ProgramRoster createRoster(int size, String rule) {
        return parseRoster(
                size, "waves: [{name: all, select: '', order: LONGEST_FIRST}]\ndependencies: [{" + rule + "}]");
    }

    private static ProgramRoster parseRoster(int size, String program) {
        return ProgramRoster.of(
                ProgramSerializer.parse(program),
                IntStream.range(0, size)
                        .mapToObj(number -> ProgramFixtures.cluster(
                                "c" + number,
                                Map.of(
                                        Dimension.KIND,
                                        number % 2 == 0 ? "kafka" : "cassandra",
                                        Dimension.TEAM,
                                        "t" + number % 3)))
                        .toList());
    }
}

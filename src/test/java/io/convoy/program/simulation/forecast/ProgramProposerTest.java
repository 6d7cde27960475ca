package io.convoy.program.simulation.forecast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationsReader;
import io.convoy.program.rules.admission.ProgramRoster;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import io.convoy.program.rules.selection.ClusterTraits;
import io.convoy.program.rules.selection.Dimension;
import io.convoy.program.rules.selection.SchedulingSubject;
import io.convoy.program.simulation.run.TestSubjects;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramProposerTest {

    /** Eight clusters are in staging, and 32 in production. */
    private static final List<SchedulingSubject> FLEET = IntStream.range(0, 40)
            .mapToObj(number -> TestSubjects.of(
                    new ClusterName("c" + number),
                    new ClusterTraits(Map.of(
                            Dimension.KIND,
                            Set.of(number % 2 == 0 ? "kafka" : "cassandra"),
                            Dimension.ENVIRONMENT,
                            Set.of(number % 5 == 0 ? "staging" : "production"),
                            Dimension.TIER,
                            Set.of("tier-" + (1 + number % 3)))),
                    3 + number,
                    0))
            .toList();

    @Test
    void anApplicationsClustersShareAWaveExceptForHubsAndOtherEnvironments() {
        List<Application> applications = ApplicationsReader.read("""
                applications:
                - {name: logs, roles: r, clusters: "*"}
                - {name: a, roles: r, clusters: [c1, c2, c39, c5]}
                - {name: b, roles: r, clusters: [c1, c3, c38]}
                - {name: c, roles: r, clusters: [c1, c4, c36]}
                """);

        Program program =
                ProgramProposer.propose(FLEET, applications, Program.EMPTY, ProposalOptions.parse("4", null, null));

        for (List<String> pair : List.of(List.of("c2", "c39"), List.of("c3", "c38"), List.of("c4", "c36"))) {
            assertThat(program.waves()).anyMatch(wave -> wave.clusters()
                    .containsAll(pair.stream().map(ClusterName::new).toList()));
        }
        assertThat(program.waves()).allMatch(wave -> wave.clusters().size() <= 4);
        assertThat(listValues(program, Dimension.ENVIRONMENT).subList(0, 8)).containsOnly("staging");
    }

    @Test
    void stagingMovesInItsOwnWavesAndTierOneMovesLast() {
        Program program = ProgramProposer.propose(FLEET);

        assertThat(program.waves()).extracting(wave -> wave.clusters().size()).containsExactly(4, 4, 8, 8, 8, 8);
        assertThat(listValues(program, Dimension.ENVIRONMENT).subList(0, 8)).containsOnly("staging");
        assertThat(listValues(program, Dimension.TIER).subList(8, 40)).isSortedAccordingTo(Comparator.reverseOrder());
    }

    @Test
    void theChosenSizeTierOrderAndHoursAreKept() {
        ProposalOptions options = ProposalOptions.parse("3", "Tier 1, tier-2", "Sun-Thu 9:00-17:00 Asia/Dubai");

        Program program = ProgramProposer.propose(FLEET, List.of(), Program.EMPTY, options);

        assertThat(program.waves()).allMatch(wave -> wave.clusters().size() <= 3);
        assertThat(listValues(program, Dimension.TIER).subList(8, 40)).isSorted();
        assertThat(ProgramRoster.of(program, FLEET)
                        .members()
                        .get(0)
                        .open()
                        .findNextOpening(Duration.ZERO, Instant.parse("2027-01-01T00:00:00Z")))
                .contains(Instant.parse("2027-01-03T05:00:00Z"));
        assertThat(ProgramProposer.propose(FLEET, List.of(), program, options)).isEqualTo(program);
    }

    @Test
    void theLabelWaveDecidesAndUnlabelledClustersFollow() {
        List<String> labels = List.of("10", "", "Wave 2", "Pilot", "2");
        List<SchedulingSubject> fleet = IntStream.range(0, labels.size())
                .mapToObj(number -> TestSubjects.of(
                        new ClusterName("c" + number),
                        new ClusterTraits(Map.of(Dimension.ofLabel("wave"), Set.of(labels.get(number)))),
                        3,
                        0))
                .toList();

        assertThat(ProgramProposer.propose(fleet).waves())
                .extracting(wave -> wave.name() + wave.clusters())
                .containsExactly("pilot[c3]", "wave-2[c2, c4]", "wave-10[c0]", "wave-11[c1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Out of scope", "TBD", "?", "3?", "2 or 3", "Not before 2027", "x"})
    void anUnreadableLabelGivesNoWaveAndAQuestion(String text) {
        List<SchedulingSubject> fleet = List.of(labelled("a", "1", "staging"), labelled("b", text, "production"));
        Program program = ProgramProposer.propose(fleet);

        assertThat(program.waves())
                .extracting(wave -> wave.name() + wave.clusters())
                .containsExactly("wave-1[a]");
        assertThat(WaveLabelWarnings.list(program, fleet))
                .singleElement()
                .asString()
                .contains("b: ", "'" + text + "'");
    }

    @Test
    void aLabelMayNameAWaveOfTheProgram() {
        Program base = Program.EMPTY.withWaves(List.of(Wave.of("wave-1", List.of()), Wave.of("blue", List.of())));
        List<SchedulingSubject> fleet =
                List.of(labelled("a", "2", "staging"), labelled("b", "Blue", "staging"), labelled("c", "1", "staging"));

        assertThat(ProgramProposer.propose(fleet, List.of(), base, ProposalOptions.DEFAULT)
                        .waves())
                .extracting(Wave::name)
                .containsExactly("wave-1", "blue", "wave-2");
    }

    @Test
    void labelsThatContradictTheProgramOrPutProductionFirstAreReported() {
        SchedulingSubject production = labelled("b", "4", "production");
        Program program = ProgramProposer.propose(List.of(labelled("a", "Wave 3", "staging"), production));

        assertThat(WaveLabelWarnings.list(program, List.of(labelled("a", "W3", "staging"), production)))
                .isEmpty();
        assertThat(WaveLabelWarnings.list(program, List.of(labelled("a", "Wave 10", "staging"), production)))
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("a: ", "'Wave 10'", "wave-3"),
                        warning -> assertThat(warning).contains("b: ", "before a staging"));
    }

    @Test
    void aWaveThatSelectsALabelAgreesWithIt() {
        Program program = ProgramSerializer.parse("""
                waves:
                  - {name: first, select: "label:wave=1,Blue"}
                  - {name: rest, select: "label:wave=*"}
                """);
        List<SchedulingSubject> fleet = List.of(
                labelled("a", "1", "staging"),
                labelled("b", "Blue", "staging"),
                labelled("c", "Out of scope", "staging"));

        assertThat(WaveLabelWarnings.list(program, fleet))
                .singleElement()
                .asString()
                .startsWith("c: ");
    }

    private static SchedulingSubject labelled(String name, String wave, String environment) {
        return TestSubjects.of(
                new ClusterName(name),
                new ClusterTraits(
                        Map.of(Dimension.ofLabel("wave"), Set.of(wave), Dimension.ENVIRONMENT, Set.of(environment))),
                3,
                0);
    }

    @ParameterizedTest
    @CsvSource({
        "0,,,/waveSize",
        ",gold,,/tierOrder",
        ",,9-5,/workingHours",
        ",,Mon-Fry 09:00-17:00,/workingHours",
        ",,09:00-25:00,/workingHours",
        ",,09:00-17:00 Mars,/workingHours"
    })
    void aBadOptionIsRefusedWithItsName(String size, String tiers, String hours, String pointer) {
        assertThatThrownBy(() -> ProgramProposer.propose(
                        FLEET, List.of(), Program.EMPTY, ProposalOptions.parse(size, tiers, hours)))
                .isInstanceOfSatisfying(Refusal.class, refusal -> assertThat(
                                refusal.problems().get(0).pointer())
                        .isEqualTo(pointer));
    }

    private static List<String> listValues(Program program, Dimension dimension) {
        return ProgramRoster.of(program, FLEET).members().stream()
                .flatMap(member -> member.subject().traits().valuesIn(dimension).stream())
                .toList();
    }
}

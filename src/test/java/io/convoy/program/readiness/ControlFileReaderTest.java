package io.convoy.program.readiness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.program.readiness.ControlFileReader.Definition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControlFileReaderTest {
    private static final String HEADER = "id,title,owner,due,required by,before,state,evidence,reason,until\n";

    @Test
    void theManualsYamlAndItsSpreadsheetSayTheSame() throws IOException {
        String yaml = Files.readString(Path.of("docs/guides/program.md"))
                .replaceFirst("(?s).*title=\"controls.yaml\"\n(.*?)```.*", "$1");
        String csv = """
        \uFEFFID;Title;Owner;Due;Required by;Before;Comment\r
        CC6.1;Disks in the new account are encrypted;security;2027-02-15;program;;ask twice\r
        restore-drill;A backup of the new side was restored;database-team;;program;Point of no return\r
        """;

        assertThat(read(yaml))
                .isEqualTo(read(csv))
                .extracting(Definition::before)
                .containsExactly(Control.Milestone.START, Control.Milestone.POINT_OF_NO_RETURN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a,T,,,,,,,,                        | 3  | is missing
        a b,T,O,,,,,,,                     | 1  | is not an id
        a,T,O,02/03/2027,,,,,,             | 4  | is ambiguous
        a,T,O,2027-02-30,,,,,,             | 4  | is not a day of the calendar
        a,T,O,,pilots,,,,,                 | 5  | is not a scope
        a,T,O,,program wave:missing,,,,,   | 5  | nothing would wait
        a,T,O,,,cutover,,,,                | 6  | write start or
        a,T,O,,,,done,,,                   | 7  | is not a state
        a,T,O,,,,met,,,                    | 7  | needs 'evidence'
        a,T,O,,,,accepted,,why,            | 7  | until when
        a,T,O,,,,,a link,,                 | 7  | would be lost
        a,T,O,,,,accepted,,why,soon        | 10 | is not a date
        """)
    void aBadRowIsRefusedWithItsLineAndColumn(String row, int column, String message) {
        assertProblem(HEADER + row, 2, column, message);
    }

    @Test
    void aMistakeThatWouldDropARequirementIsRefused() {
        assertProblem(
                "controls:\n  - {id: a, title: T, owner: O,\n     requiredby: [program]}",
                3,
                6,
                "did you mean 'requiredBy'");
        assertProblem("id,title,owner,requried by\na,T,O,program", 1, 4, "did you mean 'requiredBy'");
        assertProblem("- {id: a, title: T, owner: O}\n- {id: a, title: T, owner: O}", 2, 8, "An earlier control");
        assertProblem("control: []", 1, 1, "below 'controls:'");
        assertProblem("", 1, 1, "empty");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "id,title,owner,Due date,Applies to,Status\na,T,O,2027-02-15,program,gap",
                "Exported: 27 December,,\nControl ID,Name,Responsible,Deadline,Scope,State,Evidence\na,T,O,15 Feb 2027,Program,Not met,-",
                "[Draft]\n#;id;title;owner;due;requiredBy;state;Region\n1;a;T;O;15.02.2027;program;gap;EU"
            })
    void usualHeadersTitlesAndDatesGiveTheSameControl(String file) {
        assertThat(read(file))
                .containsExactly(new Definition(
                        "a",
                        "T",
                        "O",
                        Optional.of(LocalDate.of(2027, 2, 15)),
                        List.of("program"),
                        Control.Milestone.START,
                        Optional.of(new ControlStatus(ControlStatus.State.GAP, "", "", Optional.empty()))));
    }

    @Test
    void anAcceptanceCountsThroughItsLastDay() {
        ControlStatus status = read(HEADER + "a,T,O,,,,accepted,,why,2027-03-31")
                .get(0)
                .status()
                .orElseThrow();

        assertThat(status.findProblem(Instant.parse("2027-03-31T23:59:59Z"))).isEmpty();
        assertThat(status.findProblem(Instant.parse("2027-04-01T00:00:00Z")))
                .contains("was accepted only until 2027-03-31");
    }

    private static List<Definition> read(String text) {
        return ControlFileReader.read(
                text.getBytes(UTF_8), scope -> !scope.value().endsWith("missing"), new ProblemCollector());
    }

    private static void assertProblem(String text, int line, int column, String message) {
        assertThat(catchThrowableOfType(Refusal.class, () -> read(text)).problems())
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.message()).contains(message);
                    assertThat(List.of(problem.line(), problem.column())).containsExactly(line, column);
                });
    }
}

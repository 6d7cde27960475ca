package io.convoy.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandAdviceTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        It is skipped: ./convoy retry a includes it again                 | It is skipped
        It has no plan: create one (./convoy plan a) and get it approved  | It has no plan: create one and get it approved
        It is paused: disks; when that is done, ./convoy resume a         | It is paused: disks
        Held (program) by ann: see the ticket. Do not touch               | Held (program) by ann: see the ticket. Do not touch
        Run ./convoy plan a                                               | Run ./convoy plan a
        """)
    void onlyTheAdviceIsRemoved(String explanation, String expected) {
        assertThat(CommandAdvice.removeFrom(explanation)).isEqualTo(expected);
    }
}

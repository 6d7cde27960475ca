package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WalkthroughTest {

    private static final String PAGE = """
            ## First
            ```bash
            # A comment is no command.
            export GREETING=hello
            ```
            ### Below the first
            ```yaml title="conf/node.yaml"
            ## Not a heading
            address: 10.2.0.1
            ```
            ```text
            exit 1
            ```
            ```bash
            echo "$GREETING" \\
              "$(tail -n 1 conf/node.yaml)"
            ```
            ## Second
            ```bash
            false | cat
            echo last
            ```
            """;

    @RegisterExtension
    final OperatorShell shell = new OperatorShell("walkthrough");

    private Walkthrough follow(String heading) {
        return new Walkthrough(shell, new ManualPage("page.md", PAGE).instructionsOf(heading));
    }

    @Test
    void savesFilesAndKeepsExportedVariablesWithinOneSection() {
        shell.replaceExampleValue("10.2.", "127.72.");
        Walkthrough page = follow("First");

        assertThat(page.runThrough("echo")).isEqualTo("hello address: 127.72.0.1\n");
        assertThat(page.remainingLabels()).isEmpty();
    }

    @Test
    void stopsAtACommandThatFails() {
        Walkthrough page = follow("Second");

        assertThatThrownBy(page::runToEnd).hasMessageContaining("'false | cat' ended with 1");
        assertThat(page.remainingLabels()).containsExactly("echo last");
    }

    @Test
    void refusesASectionOrACommandThatThePageDoesNotHave() {
        assertThatThrownBy(() -> follow("Third")).hasMessageContaining("no section 'Third'");
        assertThatThrownBy(() -> follow("Second").runUpTo("convoy plan")).hasMessageContaining("'convoy plan'");
    }
}

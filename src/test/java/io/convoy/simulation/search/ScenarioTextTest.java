package io.convoy.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ScenarioTextTest {

    private static final String TEXT = """
            cassandra-add-datacenter seed 7 old-nodes=6 window=nights
              at rebuild-new1: kill for=5m
              at cutover +90s: crash node=2 side=new
              at undo-cutover#2 +1s: hold""";

    @Test
    void aScenarioIsPrintedAsItWasRead() {
        assertThat(Scenario.parse("# A comment\n" + TEXT)).hasToString(TEXT);
    }

    @Test
    void aMistakeIsQuoted() {
        assertThatThrownBy(() -> Scenario.parse(TEXT.replace("old-nodes", "odd-nodes")))
                .hasMessageContaining("odd-nodes=6");
        assertThatThrownBy(() -> Scenario.parse(TEXT + "\nafter cutover: kill")).hasMessageContaining("after cutover");
    }

    @Test
    void shrinkingKeepsOnlyWhatTheFailureNeeds() {
        Shrinker shrinker = new Shrinker(scenario -> scenario.toString().matches("(?s).*old-nodes=6.*side=new.*"));

        assertThat(shrinker.shrink(Scenario.parse(TEXT)))
                .hasToString("cassandra-add-datacenter seed 7 old-nodes=6\n  at cutover: crash side=new");
    }
}

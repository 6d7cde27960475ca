package io.convoy.api.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.ClusterName;
import io.convoy.wave.service.Explanation;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiscretionTest {

    @ParameterizedTest
    @ValueSource(strings = {"NEEDS_ATTENTION", "PAUSED", "ASKS", "BLOCKED", "UNREADY"})
    void whoeverMaySeeAClusterIsToldWhatIsWrongWithIt(String kind) {
        Explanation why = explanation(kind);

        assertThat(TenantRedactor.redactExplanation(why, UnaryOperator.identity()))
                .isEqualTo(why);
    }

    @ParameterizedTest
    @ValueSource(strings = {"HELD", "AT_LIMIT", "AFTER", "WAITS"})
    void whatTellsOfOthersIsKeptFromThem(String kind) {
        assertThat(TenantRedactor.redactExplanation(explanation(kind), UnaryOperator.identity())
                        .reason())
                .doesNotContain("secret");
    }

    private static Explanation explanation(String kind) {
        return new Explanation(
                new ClusterName("orders"),
                false,
                "A secret",
                Optional.of(kind),
                Optional.empty(),
                Optional.empty(),
                List.of());
    }
}

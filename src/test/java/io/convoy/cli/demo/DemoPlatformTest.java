package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DemoPlatformTest {

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void kafkaAlwaysRunsAndCassandraNamesWhatItLacks(boolean hasJava17, boolean hasLoopbackRange) {
        DemoPlatform platform = new DemoPlatform(hasJava17, hasLoopbackRange);
        String needs = platform.describeUnmetNeeds("orders").orElse("");

        assertThat(platform.describeUnmetNeeds("payments")).isEmpty();
        assertThat(needs.contains("CONVOY_LAB_JAVA_HOME")).isEqualTo(!hasJava17);
        assertThat(needs.contains("127.0.0.0/8")).isEqualTo(!hasLoopbackRange);
    }
}

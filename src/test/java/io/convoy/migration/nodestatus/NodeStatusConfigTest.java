package io.convoy.migration.nodestatus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeStatusConfigTest {

    @Test
    void theReleasedNamesStillTakeEffect() {
        NodeStatusConfig config =
                read(Map.of("CONVOY_NODE_STATUS_LOOKS_AT_ONCE", "5", "CONVOY_NODE_STATUS_FIRST_LOOK", "7s"));

        assertThat(config.maxConcurrentProbes()).isEqualTo(5);
        assertThat(config.probeWait()).hasSeconds(7);
    }

    @Test
    void aSettingOverridesItsAliasAndSharesItsDefault() {
        NodeStatusConfig config =
                read(Map.of("CONVOY_NODE_STATUS_LOOKS_AT_ONCE", "5", "CONVOY_NODE_STATUS_MAX_CONCURRENT_PROBES", "9"));

        assertThat(config.maxConcurrentProbes()).isEqualTo(9);
        assertThat(config.probeWait()).hasSeconds(12);
    }

    private static NodeStatusConfig read(Map<String, String> environment) {
        return new SmallRyeConfigBuilder()
                .addDefaultInterceptors()
                .withConverter(Duration.class, 200, new DurationConverter())
                .withSources(new EnvConfigSource(environment, 300))
                .withMapping(NodeStatusConfig.class)
                .build()
                .getConfigMapping(NodeStatusConfig.class);
    }
}

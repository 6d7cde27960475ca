package io.convoy.kafka.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

class AccessAdminTest {

    private final List<String> untold = new ArrayList<>();

    @Test
    void aClusterThatIsTooOldToTellIsNoTrouble() {
        assertThat(AccessAdmin.readIfSupported("quotas", untold, () -> {
                    throw new UnreachableKafkaException("asking", new UnsupportedVersionException("too old"));
                }))
                .isEmpty();
        assertThat(untold).containsExactly("quotas");
        assertThat(AccessAdmin.readIfSupported("users", untold, () -> Map.of("shop", 1)))
                .hasSize(1);
        assertThat(untold).hasSize(1);
    }

    @Test
    void oneThatDoesNotAnswerIsAskedAgain() {
        assertThatThrownBy(() -> AccessAdmin.readIfSupported("quotas", untold, () -> {
                    throw new UnreachableKafkaException("no answer");
                }))
                .hasMessage("no answer");
    }
}

package io.convoy.execution.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RetryPolicyTest {

    private final RetryPolicy policy = new RetryPolicy(4, Duration.ofSeconds(5), 2.0, Duration.ofSeconds(12));

    @Test
    void theWaitDoublesUpToTheLongest() {
        assertThat(policy.delayAfter(1)).contains(Duration.ofSeconds(5));
        assertThat(policy.delayAfter(2)).contains(Duration.ofSeconds(10));
        assertThat(policy.delayAfter(3)).contains(Duration.ofSeconds(12));
    }

    @Test
    void thereIsNoWaitAfterTheLastAttempt() {
        assertThat(policy.delayAfter(4)).isEmpty();
    }
}

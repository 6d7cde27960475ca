package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

class OptionalCallTest {
    @Test
    void aCallThatTheClusterDoesNotOfferIsLeftOut() {
        assertThat(attemptFailing(new UnsupportedVersionException("too old"))).isEmpty();
        assertThat(attemptFailing(new InvalidRequestException("not offered"))).isEmpty();
    }

    @Test
    void anUnexpectedErrorOfABrokerIsNoRefusal() {
        assertThatThrownBy(() -> attemptFailing(new UnknownServerException("failed")))
                .hasCauseInstanceOf(UnknownServerException.class);
    }

    private static Optional<Object> attemptFailing(Throwable cause) {
        return OptionalCall.attempt(() -> {
            throw new UnreachableKafkaException("asking", cause);
        });
    }
}

package io.convoy.engine.cassandra.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketTimeoutException;
import java.rmi.UnmarshalException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

class DeniedAccessTest {

    @Test
    void aFailedRoleCheckIsNoNetworkFault() {
        assertThat(List.of(
                        new SecurityException("Authentication error"),
                        new UnmarshalException(
                                "Error unmarshaling return", new ClassNotFoundException("UnavailableException"))))
                .allMatch(cause -> UnreachableException.explained("JMX", new ExecutionException(cause))
                        .isAccessDenied());
        assertThat(UnreachableException.explained("JMX", new SocketTimeoutException())
                        .isAccessDenied())
                .isFalse();
    }
}

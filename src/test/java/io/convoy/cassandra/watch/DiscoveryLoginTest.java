package io.convoy.cassandra.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.base.Refusal;
import io.convoy.base.SecretReference;
import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.CassandraLogins;
import io.convoy.cassandra.link.CredentialResolver;
import io.convoy.cassandra.model.Timeouts;
import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiscoveryLoginTest {

    private static final SecretReference OWN = new SecretReference("env:CONVOY_CASSANDRA_PASSWORD");
    private static final Endpoint STRANGER = new Endpoint("127.0.0.1", 1);
    private static final Map<String, String> ENVIRONMENT =
            Map.of("CONVOY_CASSANDRA_PASSWORD", "own:word", "BAD_CQL", "hunter2");

    private final CassandraLogins logins = new CassandraLogins(
            new CredentialResolver(ENVIRONMENT::get, Set.of(OWN)), new CassandraLogins.OwnRole("convoy_admin", OWN));

    @Test
    void whoTriesNamesLearnsNothing() {
        assertThat(complaint("env:BAD_CQL"))
                .isEqualTo(complaint("env:NO_SUCH_CQL"))
                .isEqualTo(complaint("file:/etc/shadow-that-is-not-there"))
                .doesNotContain("hunter2", "BAD_CQL");
    }

    private String complaint(String reference) {
        Timeouts timeouts = new Timeouts(Duration.ofSeconds(1), Duration.ofSeconds(1), Duration.ofSeconds(1));
        try (CassandraConnections connections = new CassandraConnections(logins, timeouts)) {
            new CassandraDiscovery(connections)
                    .discoverCluster(new Access(
                            List.of(STRANGER), Optional.of(new SecretReference(reference)), Optional.empty()));
            return "discovered";
        } catch (Refusal refusal) {
            return refusal.detail();
        }
    }
}

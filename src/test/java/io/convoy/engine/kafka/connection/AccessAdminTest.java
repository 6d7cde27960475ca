package io.convoy.engine.kafka.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.Stubs;
import io.convoy.engine.kafka.existing.TestAcls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.junit.jupiter.api.Test;

class AccessAdminTest {

    private final List<String> unsupported = new ArrayList<>();

    @Test
    void aClusterThatIsTooOldForTheRequestIsNotAnError() {
        assertThat(AccessAdmin.readIfSupported("quotas", unsupported, () -> {
                    throw new UnreachableKafkaException("asking", new UnsupportedVersionException("too old"));
                }))
                .isEmpty();
        assertThat(unsupported).containsExactly("quotas");
        assertThat(AccessAdmin.readIfSupported("users", unsupported, () -> Map.of("shop", 1)))
                .hasSize(1);
        assertThat(unsupported).hasSize(1);
    }

    @Test
    void aFailedRequestLeavesNoGrantWithoutItsDenial() {
        AclBinding grant = TestAcls.acl("ann ALLOW READ TOPIC *");
        AclBinding denial = TestAcls.acl("ann DENY READ TOPIC pii*");
        List<Object> requested = new ArrayList<>();
        Admin admin = Stubs.create(Admin.class, (method, arguments) -> {
            requested.add(arguments[0]);
            throw new UnreachableKafkaException("no answer");
        });
        AccessAdmin access = new AccessAdmin(admin, FakeKafkaConnections.toLiveCluster(admin)::await);

        assertThatThrownBy(() -> access.addAcls(List.of(grant, denial))).hasMessage("no answer");
        assertThatThrownBy(() -> access.removeAcls(List.of(denial, grant))).hasMessage("no answer");

        assertThat(requested).containsExactly(List.of(denial), List.of(grant.toFilter()));
    }

    @Test
    void anUnansweredRequestIsRetried() {
        assertThatThrownBy(() -> AccessAdmin.readIfSupported("quotas", unsupported, () -> {
                    throw new UnreachableKafkaException("no answer");
                }))
                .hasMessage("no answer");
    }
}

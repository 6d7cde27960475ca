package io.convoy.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.kafka.client.AccessRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class MissingAccessTest {

    private static final ClientQuotaEntity SHOP = new ClientQuotaEntity(Map.of("user", "shop"));
    private static final AccessRules SOURCE =
            new AccessRules(Optional.of(Set.of(reads("shop"))), Map.of(SHOP, Map.of("rate", 5.0)), Set.of("shop"));

    @Test
    void whatTheOtherClusterLacksIsAddedAndWhatOnlyItHasStays() {
        AccessRules other = new AccessRules(
                Optional.of(Set.of(reads("audit"))), Map.of(SHOP, Map.of("rate", 7.0)), Set.of("shop", "audit"));

        MissingAccess missing = MissingAccess.of(SOURCE, other);

        assertThat(missing.acls()).containsExactly(reads("shop"));
        assertThat(missing.quotas()).isEqualTo(SOURCE.quotas());
        assertThat(missing.hasAutomaticChanges()).isTrue();
        assertThat(missing.listManualActions("new")).isEmpty();
        assertThat(MissingAccess.of(SOURCE, SOURCE).hasAutomaticChanges()).isFalse();
    }

    @Test
    void rulesThatNothingWouldHeedAndUsersWithoutPasswordsAreLeftToPeople() {
        AccessRules open = new AccessRules(Optional.empty(), SOURCE.quotas(), Set.of());

        MissingAccess missing = MissingAccess.of(SOURCE, open);

        assertThat(missing.hasAutomaticChanges()).isFalse();
        assertThat(missing.listManualActions("new"))
                .containsExactly(
                        "new has no authorizer, so it would not heed the ACLs of the old cluster (1)."
                                + " Set authorizer.class.name on its brokers",
                        "Kafka does not reveal the passwords of these SCRAM users. Create them in new: shop");
    }

    @Test
    void whatSomebodyHasAddedToAQuotaThereIsNoDifference() {
        AccessRules more =
                new AccessRules(SOURCE.acls(), Map.of(SHOP, Map.of("rate", 5.0, "share", 50.0)), SOURCE.users());

        assertThat(MissingAccess.of(SOURCE, more).hasAutomaticChanges()).isFalse();
    }

    @Test
    void whoReadsATopicMayReadItsCopyOfAnotherName() {
        assertThat(SOURCE.withMirroredTopicAcls("").allAcls()).isEqualTo(SOURCE.allAcls());
        assertThat(SOURCE.withMirroredTopicAcls("old.").allAcls())
                .extracting(acl -> acl.pattern().name())
                .containsExactlyInAnyOrder("orders", "old.orders");
    }

    @Test
    void whatAnOldClusterCannotTellIsLeftToPeople() {
        AccessRules old = new AccessRules(SOURCE.acls(), Map.of(), Set.of(), List.of("quotas", "SCRAM users"));

        assertThat(MissingAccess.of(old, SOURCE).listManualActions("new"))
                .containsExactly("The old cluster's version does not tell its quotas and SCRAM users."
                        + " Create those that it has in new and confirm this step");
    }

    private static AclBinding reads(String user) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW));
    }
}

package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.existing.TestAcls;
import io.convoy.engine.kafka.offsets.TopicOwnership;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.store.JsonNotes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;

class WithheldGrantsTest {
    private static final Set<String> TOPICS = Set.of("shop.orders", "shop.carts", "audit");

    private final RunNotes notes = JsonNotes.empty();
    private final Set<AclBinding> present = new HashSet<>();

    @Test
    void aPatternIsGrantedTopicByTopicAndEndsAsTheSourcesAcl() {
        withhold("web ALLOW ALL TOPIC shop.*", "web ALLOW WRITE TOPIC audit");

        release("shop.orders");
        assertThat(present)
                .isEqualTo(toAcls(
                        "web ALLOW READ TOPIC shop.*",
                        "web ALLOW DESCRIBE_CONFIGS TOPIC shop.*",
                        "web ALLOW ALL TOPIC shop.orders",
                        "web ALLOW DESCRIBE TOPIC audit"));
        assertThat(WithheldGrants.load(notes).complete(present))
                .isEqualTo(toAcls("web ALLOW ALL TOPIC shop.*", "web ALLOW WRITE TOPIC audit"));

        release("shop.carts", "audit");
        assertThat(present).isEqualTo(toAcls("web ALLOW ALL TOPIC shop.*", "web ALLOW WRITE TOPIC audit"));
        assertThat(WithheldGrants.load(notes).grants()).isEmpty();
    }

    @Test
    void partsThatTheSourceOrTheDestinationsOwnerHasAreKept() {
        withhold("web ALLOW ALL TOPIC audit");
        WithheldGrants.load(notes)
                .keep(
                        toAcls("web ALLOW READ TOPIC audit"),
                        present,
                        acl -> acl.entry().operation() == AclOperation.READ)
                .save(notes);

        release("audit");

        assertThat(present)
                .isEqualTo(toAcls(
                        "web ALLOW ALL TOPIC audit",
                        "web ALLOW READ TOPIC audit",
                        "web ALLOW DESCRIBE_CONFIGS TOPIC audit"));
    }

    @Test
    void aGrantWhosePartsAnOperatorRemovedIsNeverGiven() {
        withhold("web ALLOW WRITE TOPIC audit");
        present.clear();

        release("audit");

        assertThat(WithheldGrants.load(notes).complete(present)).isEmpty();
    }

    @Test
    void aGrantThatAnOperatorAddedOrThatCoversNoTopicIsNotWithheld() {
        withhold("web ALLOW WRITE TOPIC *", "job ALLOW WRITE TOPIC scratch*");
        present.addAll(toAcls("web ALLOW WRITE TOPIC *"));

        release();

        assertThat(present).isEqualTo(toAcls("web ALLOW WRITE TOPIC *", "job ALLOW WRITE TOPIC scratch*"));
    }

    private void withhold(String... acls) {
        List<WriteGrant> grants = toAcls(acls).stream()
                .map(acl -> WriteGrant.of(acl).orElseThrow())
                .toList();
        grants.forEach(grant -> present.addAll(grant.listReadingParts()));
        WithheldGrants.load(notes).add(grants).save(notes);
    }

    private void release(String... topics) {
        TopicOwnership.release(List.of(topics), notes);
        for (int poll = 0; poll < 2; poll++) {
            WithheldGrants.Changes changes =
                    WithheldGrants.load(notes).planRelease(TopicOwnership.load(notes), false, TOPICS, present);
            present.addAll(changes.additions());
            changes.removals().forEach(present::remove);
            changes.remaining().save(notes);
        }
    }

    private static Set<AclBinding> toAcls(String... acls) {
        return Set.copyOf(TestAcls.acls(acls));
    }
}

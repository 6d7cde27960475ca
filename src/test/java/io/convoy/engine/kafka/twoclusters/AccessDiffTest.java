package io.convoy.engine.kafka.twoclusters;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.StepId;
import io.convoy.engine.kafka.connection.AccessRules;
import io.convoy.engine.kafka.existing.TestAcls;
import io.convoy.engine.kafka.model.PaymentsClusterFixture;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.notes.Waiver;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepDriver;
import io.convoy.migration.execution.store.JsonNotes;
import java.time.Instant;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessDiffTest {

    private static final ClientQuotaEntity SHOP = new ClientQuotaEntity(Map.of("user", "shop"));
    private static final AccessRules SOURCE =
            new AccessRules(Optional.of(Set.of(reads("shop"))), Map.of(SHOP, Map.of("rate", 5.0)), Set.of("shop"));
    private static final String SHOP_READS = "acl:User:shop/ALLOW/READ/TOPIC/LITERAL/orders";
    private static final String AUDIT_READS = "acl:User:audit/ALLOW/READ/TOPIC/LITERAL/orders";
    private static final String SHOP_RATE = "quota:user=shop/rate";

    private final RunNotes notes = JsonNotes.empty();

    @BeforeEach
    void beginCopying() {
        AccessLedger.EMPTY.save(notes);
    }

    @Test
    void missingEntriesAreAddedAndThoseOfAnOperatorAreOnlyObjectedTo() {
        AccessDiff diff = compare(
                SOURCE,
                new AccessRules(
                        Optional.of(Set.of(reads("audit"))),
                        Map.of(SHOP, Map.of("rate", 7.0)),
                        Set.of("shop", "audit")));

        assertThat(diff.listAdditions(false)).extracting(AccessEntry::name).containsExactly(SHOP_READS, SHOP_RATE);
        assertThat(diff.listRemovals(false)).isEmpty();
        assertThat(diff.listObjections())
                .extracting(StepObjection::name)
                .containsExactly(SHOP_READS, SHOP_RATE, AUDIT_READS, "user:audit");
        assertThat(compare(SOURCE, SOURCE).listObjections()).isEmpty();
    }

    @Test
    void aRevokedCopyIsRemovedOnlyWhileNoClientCanDependOnIt() {
        new AccessLedger(Set.of(SHOP_READS), Set.of()).save(notes);

        AccessDiff diff = compare(withAcls(), SOURCE);

        assertThat(diff.listRemovals(false)).extracting(AccessEntry::name).containsExactly(SHOP_READS);
        assertThat(diff.listRemovals(true)).isEmpty();
        assertThat(diff.listObjections()).extracting(StepObjection::name).containsExactly(SHOP_READS);
    }

    @Test
    void aDenialThatLocksMovedClientsOutOfTheSourceIsNotCopied() {
        AccessDiff diff = compare(withAcls(reads("shop"), reads("audit"), acl("shop", AclPermissionType.DENY)), SOURCE);

        assertThat(diff.listAdditions(true)).extracting(AccessEntry::name).containsExactly(AUDIT_READS);
        assertThat(diff.listAdditions(false)).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({
        "ann DENY READ TOPIC pii.new, true",
        "ann DENY ALL TOPIC pii*, true",
        "* DENY READ TOPIC *, true",
        "ann DENY DESCRIBE TOPIC pii.*, true",
        "ann DENY WRITE TOPIC pii.new, false",
        "bob DENY READ TOPIC pii.new, false",
        "ann DENY READ GROUP pii.new, false",
        "ann DENY READ TOPIC pii, false"
    })
    void aGrantIsWithheldWithTheDenialThatOverlapsIt(String denial, boolean isWithheld) {
        AccessDiff diff =
                compare(withAcls(TestAcls.acl("ann ALLOW READ TOPIC pii.*"), TestAcls.acl(denial)), withAcls());

        assertThat(diff.listAdditions(true)).hasSize(isWithheld ? 0 : 1);
        assertThat(diff.listAdditions(false)).hasSize(2);
    }

    @Test
    void aGrantFollowsOnceItsDenialIsThereOrAccepted() {
        AclBinding denial = acl("shop", AclPermissionType.DENY);
        AccessRules source = withAcls(reads("shop"), denial);
        new AccessLedger(Set.of(TenantAcls.describe(denial)), Set.of()).save(notes);
        assertThat(compare(source, withAcls()).listAdditions(false)).isEmpty();
        assertThat(compare(source, withAcls(denial)).listAdditions(true)).hasSize(1);

        new AccessLedger(Set.of(), Set.of(TenantAcls.describe(denial))).save(notes);

        assertThat(compare(source, withAcls()).listAdditions(true)).hasSize(1);
    }

    @Test
    void aRevokedDenialStaysWhileItLimitsAGrantThatTheSourceLacks() {
        AclBinding denial = acl("shop", AclPermissionType.DENY);
        AccessRules destination = withAcls(reads("shop"), denial);
        new AccessLedger(Set.of(TenantAcls.describe(denial)), Set.of()).save(notes);

        assertThat(compare(withAcls(), destination).listRemovals(false)).isEmpty();
        assertThat(compare(SOURCE, destination).listRemovals(false)).hasSize(1);
    }

    @Test
    void aGrantOnARenamedCopyKeepsItsDenials() {
        assertThat(withAcls(TestAcls.acl("ann ALLOW ALL TOPIC orders"), TestAcls.acl("ann DENY DELETE TOPIC orders"))
                        .withMirroredTopicAcls("old.")
                        .allAcls())
                .contains(TestAcls.acl("ann DENY DELETE TOPIC old.orders"));
    }

    @Test
    void aCopyThatWasRevokedInTheDestinationIsNotRestored() {
        new AccessLedger(Set.of(SHOP_READS), Set.of()).save(notes);

        AccessDiff diff = compare(SOURCE, withAcls());

        assertThat(diff.listAdditions(false)).isEmpty();
        assertThat(diff.listObjections()).extracting(StepObjection::name).containsExactly(SHOP_READS);
    }

    @Test
    void confirmedAndWaivedDifferencesStayAndAreReported() {
        new AccessLedger(Set.of(AUDIT_READS), Set.of(SHOP_READS)).save(notes);
        Waiver.save(
                notes,
                new Waiver(
                        new StepObjection(StepObjection.Kind.WAIVABLE, AUDIT_READS, ""),
                        "needed",
                        "ann",
                        Instant.EPOCH));

        AccessDiff diff = compare(SOURCE, withAcls(reads("audit")));

        assertThat(diff.listObjections()).isEmpty();
        assertThat(diff.listAdditions(false)).isEmpty();
        assertThat(diff.listRemovals(false)).isEmpty();
        assertThat(notes.listMeasurements())
                .flatExtracting(Measurement::rows)
                .extracting(row -> row.get(0))
                .containsExactly(AUDIT_READS, SHOP_READS);
    }

    @Test
    void aMissingAuthorizerAndMissingUsersAreLeftToTheOperator() {
        AccessDiff diff = compare(SOURCE, new AccessRules(Optional.empty(), SOURCE.quotas(), Set.of()));

        assertThat(diff.listAdditions(false)).isEmpty();
        assertThat(diff.listObjections())
                .extracting(StepObjection::name)
                .containsExactly("authorizer:dc_new", "user:shop");
    }

    @Test
    void entriesThatTheSourceCannotReportAreNeitherRemovedNorObjectedTo() {
        AccessRules old =
                new AccessRules(Optional.empty(), Map.of(), Set.of(), List.of(AccessRules.QUOTAS, AccessRules.USERS));
        assertThat(compare(old, SOURCE).listObjections()).isEmpty();

        new AccessLedger(Set.of(SHOP_READS), Set.of()).save(notes);
        assertThat(compare(old, SOURCE).listRemovals(false)).isEmpty();
    }

    @Test
    void readersOfATopicMayReadItsRenamedCopy() {
        assertThat(SOURCE.withMirroredTopicAcls("").allAcls()).isEqualTo(SOURCE.allAcls());
        assertThat(SOURCE.withMirroredTopicAcls("old.").allAcls())
                .extracting(acl -> acl.pattern().name())
                .containsExactlyInAnyOrder("orders", "old.orders");
    }

    private AccessDiff compare(AccessRules source, AccessRules destination) {
        return AccessDiff.of(
                source,
                destination,
                new StepContext(
                        StepDriver.RUN,
                        new StepId("step"),
                        Direction.FORWARD,
                        PaymentsClusterFixture.cluster(),
                        1,
                        Instant.EPOCH,
                        Instant.EPOCH,
                        Optional.empty(),
                        notes));
    }

    private static AccessRules withAcls(AclBinding... acls) {
        return new AccessRules(Optional.of(Set.of(acls)), SOURCE.quotas(), SOURCE.users());
    }

    static AclBinding reads(String user) {
        return acl(user, AclPermissionType.ALLOW);
    }

    private static AclBinding acl(String user, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, permission));
    }
}

package io.convoy.migration.plan.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.convoy.PostgresForTests;
import io.convoy.audit.log.AuditLog;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.store.InventoryImporter;
import io.convoy.migration.plan.document.PlanSerializer;
import io.convoy.migration.plan.model.Fact;
import io.convoy.migration.plan.model.FakePlanner;
import io.convoy.migration.plan.model.Finding;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class PlanServiceTest {

    private static final Actor ANN = new Actor("ann");
    private static final Actor BOB = new Actor("bob");
    private static final Fact NODES = new Fact("nodes", "3", Fact.Weight.BINDING);

    private final PlanService plans;
    private final InventoryImporter imports;
    private final AuditLog audit;
    private final FakePlanner planner;
    private final PlanLedger ledger;

    PlanServiceTest(
            PlanService plans, InventoryImporter imports, AuditLog audit, FakePlanner planner, PlanLedger ledger) {
        this.ledger = ledger;
        this.plans = plans;
        this.imports = imports;
        this.audit = audit;
        this.planner = planner;
    }

    @Test
    void planningTwiceGivesTheSameRevisionUntilSomethingDiffers() {
        ClusterName cluster = imported("twice", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);

        PlanService.PlanningResult first = plans.createPlan(cluster, ANN);
        PlanService.PlanningResult again = plans.createPlan(cluster, BOB);
        planner.resetWithFacts(new Fact("nodes", "4", Fact.Weight.BINDING));
        PlanService.PlanningResult other = plans.createPlan(cluster, BOB);

        assertThat(first.created()).isTrue();
        assertThat(again.created()).isFalse();
        assertThat(again.revision()).isEqualTo(first.revision());
        assertThat(other.revision().revision()).isEqualTo(2);
        assertThat(plans.requireRevision(cluster, "latest")).isEqualTo(other.revision());
        assertThat(plans.requireRevision(cluster, "1").digest())
                .isEqualTo(PlanSerializer.digestOf(first.revision().plan()));
        assertThat(plans.listRevisions(cluster)).hasSize(2);
        assertThat(PlanDifference.between(
                                first.revision().plan(), other.revision().plan())
                        .facts())
                .extracting(FactChange::name)
                .containsExactly("nodes");
    }

    @Test
    void anApprovalNamesTheDigestAndIsAudited() {
        ClusterName cluster = imported("approved", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        PlanRevision plan = plans.createPlan(cluster, ANN).revision();

        Approval approval = plans.approvePlan(cluster, 1, plan.digest(), "Looks good", BOB);

        assertThat(approval.by()).isEqualTo(BOB);
        assertThat(approval.digest()).isEqualTo(plan.digest());
        assertThat(plans.findActiveApproval(cluster)).contains(approval);
        assertThat(plans.findActiveApproval(cluster, 1)).contains(approval);
        assertThat(audit.listEntries(0, 1000, Optional.of("cluster:" + cluster)))
                .extracting(entry -> entry.act().act())
                .contains("plan.made", "plan.approved");
    }

    @Test
    void aPlanOfAnEarlierReleaseIsValidUntilItsTargetChanges() {
        ClusterName cluster = imported("earlier", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        Cluster entry = imports.updateCluster(ANN, cluster, stored -> stored);
        PlanRevision plan =
                ledger.saveIfChanged(planner.createPlan("earlier", entry), ANN).revision();
        Approval approval = plans.approvePlan(cluster, 1, plan.digest(), "", BOB);
        assertThat(plans.coversCurrentTarget(approval)).isTrue();

        imports.updateCluster(ANN, cluster, stored -> TargetFactsTest.addToTarget(stored, "throttle", "'5MiB'"));

        assertThat(plans.coversCurrentTarget(approval)).isFalse();
        assertThat(plans.checkStaleness(cluster, 1)).isInstanceOf(StalenessVerdict.MustPlanAgain.class);
    }

    @Test
    void anotherDigestIsRefused() {
        ClusterName cluster = imported("digest", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        plans.createPlan(cluster, ANN);

        assertThatThrownBy(() -> plans.approvePlan(cluster, 1, Digest.of("something else"), "", BOB))
                .asInstanceOf(InstanceOfAssertFactories.type(Refusal.class))
                .satisfies(refusal -> {
                    assertThat(refusal.kind()).isEqualTo(Refusal.Kind.CONFLICT);
                    assertThat(refusal.detail()).contains("review it and approve that digest");
                });
    }

    @Test
    void aPlanWithABlockerIsRefusedWithItsRemedy() {
        ClusterName cluster = imported("blocked", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        planner.setFinding(new Finding(Finding.Severity.BLOCKER, "node a", "It is down.", "Start it."));
        PlanRevision plan = plans.createPlan(cluster, ANN).revision();

        assertThatThrownBy(() -> plans.approvePlan(cluster, 1, plan.digest(), "", BOB))
                .asInstanceOf(InstanceOfAssertFactories.type(Refusal.class))
                .extracting(Refusal::problems, InstanceOfAssertFactories.list(Problem.class))
                .extracting(Problem::message)
                .containsExactly("node a: It is down. Start it.");
    }

    @Test
    void aPlanWhoseClusterHasChangedIsRefusedWithTheChangedFactsNamed() {
        ClusterName cluster = imported("stale", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        PlanRevision plan = plans.createPlan(cluster, ANN).revision();
        planner.resetWithFacts(NODES, new Fact("keyspace.new.replication", "three", Fact.Weight.BINDING));

        assertThat(plans.checkStaleness(cluster, 1)).isInstanceOf(StalenessVerdict.MustPlanAgain.class);
        assertThatThrownBy(() -> plans.approvePlan(cluster, 1, plan.digest(), "", BOB))
                .asInstanceOf(InstanceOfAssertFactories.type(Refusal.class))
                .satisfies(refusal -> {
                    assertThat(refusal.kind()).isEqualTo(Refusal.Kind.CONFLICT);
                    assertThat(refusal.detail()).contains("keyspace.new.replication: was absent, is 'three'");
                });
        assertThat(plans.findActiveApproval(cluster)).isEmpty();
    }

    @Test
    void approvingANewerRevisionEndsTheOlderApproval() {
        ClusterName cluster = imported("newer", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        PlanRevision one = plans.createPlan(cluster, ANN).revision();
        plans.approvePlan(cluster, 1, one.digest(), "", ANN);
        planner.resetWithFacts(new Fact("nodes", "4", Fact.Weight.BINDING));
        PlanRevision two = plans.createPlan(cluster, ANN).revision();

        plans.approvePlan(cluster, 2, two.digest(), "", BOB);

        assertThat(plans.findActiveApproval(cluster)).map(Approval::revision).contains(2);
        assertThat(plans.findActiveApproval(cluster, 1)).isEmpty();
        List<Approval> history = plans.listApprovals(cluster);
        assertThat(history).extracting(Approval::revision).containsExactly(2, 1);
        assertThat(history.get(1).withdrawal()).map(Approval.Withdrawal::by).contains(BOB);
    }

    @Test
    void aWithdrawnApprovalIsGoneAndCannotBeWithdrawnTwice() {
        ClusterName cluster = imported("withdrawn", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        PlanRevision plan = plans.createPlan(cluster, ANN).revision();
        plans.approvePlan(cluster, 1, plan.digest(), "", ANN);

        plans.withdrawApproval(cluster, 1, BOB);

        assertThat(plans.findActiveApproval(cluster)).isEmpty();
        assertThatThrownBy(() -> plans.withdrawApproval(cluster, 1, BOB)).hasMessageContaining("is not approved");
    }

    @Test
    void approvingAgainIsANewApproval() {
        ClusterName cluster = imported("again-approved", FakePlanner.STRATEGY);
        planner.resetWithFacts(NODES);
        PlanRevision plan = plans.createPlan(cluster, ANN).revision();
        Approval first = plans.approvePlan(cluster, 1, plan.digest(), "", ANN);

        Approval second = plans.approvePlan(cluster, 1, plan.digest(), "", ANN);

        assertThat(second.at()).isAfterOrEqualTo(first.at());
        assertThat(plans.listApprovals(cluster)).hasSize(2);
    }

    @Test
    void anUnknownStrategyIsRefusedWithTheKnownOnes() {
        ClusterName cluster = imported("unknown", "fly");

        assertThatThrownBy(() -> plans.createPlan(cluster, ANN))
                .asInstanceOf(InstanceOfAssertFactories.type(Refusal.class))
                .satisfies(refusal -> {
                    assertThat(refusal.kind()).isEqualTo(Refusal.Kind.INVALID);
                    assertThat(refusal.detail())
                            .contains("unknown strategy 'fly'")
                            .contains(FakePlanner.STRATEGY, "kafka-drain-out", "kafka-mirror-maker");
                });
    }

    @Test
    void aMissingPlanIsNotFound() {
        ClusterName cluster = imported("empty", FakePlanner.STRATEGY);

        assertThatThrownBy(() -> plans.requireRevision(cluster, "latest")).hasMessageContaining("has no plan yet");
        assertThatThrownBy(() -> plans.requireRevision(cluster, "7")).hasMessageContaining("has no revision 7");
        assertThatThrownBy(() -> plans.requireRevision(cluster, "newest")).hasMessageContaining("is not a revision");
        assertThatThrownBy(() -> plans.createPlan(new ClusterName("nobody"), ANN))
                .hasMessageContaining("There is no cluster");
    }

    private ClusterName imported(String name, String strategy) {
        String fleet = """
                apiVersion: convoy/v1
                kind: Inventory
                fleet: plans-%1$s
                clusters:
                  - name: plans-%1$s
                    kind: cassandra
                    version: 5.0.9
                    datacenters:
                      - {name: dc1, provider: aws, region: us-east-1, racks: [{name: a, nodes: 3}]}
                    target: {strategy: %2$s}
                """.formatted(name, strategy);
        imports.importFleet(ANN, ImportFormat.YAML, fleet.getBytes(StandardCharsets.UTF_8), Optional.empty());
        return new ClusterName("plans-" + name);
    }
}

package io.convoy.engine.k8ssandra.aftercare;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.convoy.Prerequisites;
import io.convoy.engine.k8ssandra.client.InMemoryKubernetesClients;
import io.convoy.engine.k8ssandra.client.ReferenceTopology;
import io.convoy.engine.k8ssandra.model.Resource;
import io.convoy.engine.k8ssandra.model.ResourceKind;
import io.convoy.engine.k8ssandra.planning.TestK8ssandraPlans;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.KubernetesStep.ApplyCluster;
import io.convoy.migration.plan.model.KubernetesStep.AwaitReaper;
import io.convoy.migration.plan.model.KubernetesStep.BackUpDatacenter;
import io.convoy.migration.plan.model.KubernetesStep.Release;
import io.convoy.migration.plan.model.KubernetesStep.ReportReleases;
import io.convoy.migration.plan.model.KubernetesStep.ScheduleBackups;
import io.convoy.migration.plan.model.KubernetesStep.ScrapeMetrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With a Medusa, a Reaper and a Helm that the test plays. */
class AftercareTest {

    private static final String POD = "127.83.9.2";

    private final InMemoryKubernetesClients sides = new InMemoryKubernetesClients();
    private final StepContext context = InMemoryKubernetesClients.stepContext();

    @BeforeEach
    void arrive() {
        sides.addTargetCluster(Map.of("telemetry", Map.of("prometheus", Map.of("enabled", true))), POD, "127.83.9.3");
    }

    @Test
    void aBackupCountsWhenMedusaListsAllItsNodesAndAFailedOneIsRepeated() {
        StepMemory<BackUpDatacenterHandler.BackupFailures> memory = new StepMemory<>(Optional.empty());
        backUp(memory);
        backUp(memory);
        assertThat(jobs()).singleElement().satisfies(job -> assertThat(job.textAt("spec", "cassandraDatacenter"))
                .contains("dc-new"));

        finish(ResourceKind.MEDUSA_BACKUP_JOB, 0, "failed", List.of("pod-1"));
        assertThat(backUp(memory).toString()).startsWith("Failed").contains("failed on pod-1");
        backUp(memory);
        finish(ResourceKind.MEDUSA_BACKUP_JOB, 1, "finished", List.of("pod-0", "pod-1"));
        assertThat(backUp(memory)).isInstanceOf(Outcome.Waiting.class);
        finish(ResourceKind.MEDUSA_BACKUP, 1, "finishedNodes", 1);
        assertThat(backUp(memory).toString()).startsWith("Failed").contains("1 of 2 nodes");
        backUp(memory);
        finish(ResourceKind.MEDUSA_BACKUP, 2, "finishedNodes", 2);

        assertThat(backUp(memory).toString()).startsWith("Done").contains("2 of 2 nodes");
    }

    @Test
    void backupsAndTheirSchedulesAreCreatedInTheDataPlane() {
        ReferenceTopology topology = new ReferenceTopology();
        StepContext orders = ReferenceTopology.stepContext("orders");
        topology.plane("new")
                .putResource(TestK8ssandraPlans.listSteps(topology, orders.cluster(), ApplyCluster.class)
                        .get(0)
                        .manifest());

        new ScheduleBackupsHandler(topology)
                .advance(
                        TestK8ssandraPlans.listSteps(topology, orders.cluster(), ScheduleBackups.class)
                                .get(1),
                        orders);
        new BackUpDatacenterHandler(topology)
                .advance(new BackUpDatacenter("orders_west2"), orders, new StepMemory<>(Optional.empty()));

        assertThat(topology.plane("new-west").list(ResourceKind.MEDUSA_BACKUP_SCHEDULE, "shop"))
                .singleElement()
                .satisfies(schedule -> assertThat(schedule.textAt("spec", "backupSpec", "cassandraDatacenter"))
                        .contains("orders-west2"));
        assertThat(topology.plane("new-west").list(ResourceKind.MEDUSA_BACKUP_JOB, "shop"))
                .hasSize(1);
    }

    private Outcome backUp(StepMemory<BackUpDatacenterHandler.BackupFailures> memory) {
        return new BackUpDatacenterHandler(sides).advance(new BackUpDatacenter("dc_new"), context, memory);
    }

    private void finish(ResourceKind kind, int job, String key, Object value) {
        sides.putInTarget(
                kind,
                jobs().get(job).name(),
                Map.of("status", Map.of("finishTime", "2026-01-01T00:00:00Z", key, value)));
    }

    private List<Resource> jobs() {
        return sides.target.list(ResourceKind.MEDUSA_BACKUP_JOB, "orders");
    }

    @ParameterizedTest
    @CsvSource({"'',Waiting", "Configuring,Waiting", "Running,Done"})
    void reaperIsWaitedFor(String progress, String outcome) {
        sides.putInTarget(
                ResourceKind.K8SSANDRA_CLUSTER,
                "orders",
                Map.of(
                        "status",
                        Map.of("datacenters", Map.of("dc-new", Map.of("reaper", Map.of("progress", progress))))));

        assertThat(new AwaitReaperHandler(sides)
                        .advance(new AwaitReaper(), context)
                        .toString())
                .startsWith(outcome);
    }

    @Test
    void aPodWithoutMetricsIsNamed() throws IOException {
        Prerequisites.requireLoopbackRange();
        HttpServer server = HttpServer.create(new InetSocketAddress(POD, 9000), 0);
        server.createContext("/metrics", call -> {
            try (call) {
                call.sendResponseHeaders(200, 0);
                call.getResponseBody().write("# TYPE up gauge\nup 1\n".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            StepMemory<ScrapeMetricsHandler.ScrapeResults> memory = new StepMemory<>(Optional.empty());
            ScrapeMetricsHandler handler = new ScrapeMetricsHandler(sides);
            handler.advance(new ScrapeMetrics(), context, memory);

            assertThat(handler.advance(new ScrapeMetrics(), context, memory).toString())
                    .startsWith("Done")
                    .contains("pod-0 shows metrics", "pod-1 showed Convoy NO metrics");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"a,deployed,left", "a,failed,left", "a,uninstalled,gone", "another,deployed,gone"})
    void aReleaseCountsAsRemainingWhileHelmHasARecordOfIt(String release, String status, String verdict) {
        revision(release, status);

        assertThat(report("a")).contains("orders/a is " + verdict);
    }

    @Test
    void aReleaseIsReportedAsGoneOnlyIfHelmsRecordsWereRead() {
        sides.source.restrictPermissions(permission -> permission.kind() != ResourceKind.SECRET);

        assertThat(report("a")).contains("orders/a may be left");
    }

    private String report(String release) {
        ReportReleases step = new ReportReleases(List.of(new Release("orders", release)));
        return new ReportReleasesHandler(sides).advance(step, context).toString();
    }

    private void revision(String release, String status) {
        Map<String, String> labels = Map.of("owner", "helm", "name", release, "status", status);
        sides.source.putResource(Map.of(
                "kind",
                "Secret",
                "metadata",
                Map.of("name", release + ".v1", "namespace", "orders", "labels", labels)));
    }
}

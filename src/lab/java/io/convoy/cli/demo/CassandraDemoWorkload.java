package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ApiErrorException;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.common.base.ClusterName;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.CqlClientConfig;
import io.convoy.lab.cassandraclients.DropReport;
import io.convoy.lab.cassandraclients.SchemaPermitSource;
import io.convoy.lab.cassandraclients.TableDropper;
import io.convoy.lab.witness.WitnessReport;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * The clients of a demo Cassandra cluster during its migration: an application that writes and reads, and a job that
 * creates and drops tables.
 */
final class CassandraDemoWorkload implements DemoWorkload {

    private static final Logger LOG = Logger.getLogger(CassandraDemoWorkload.class);
    /**
     * The rate of both writes and reads. It is high enough to notice every outage and low enough for two cores that run
     * eight servers.
     */
    static final int REQUESTS_PER_SECOND = 8;

    /** The time between table drops. It is long, because each drop makes every node flush every table. */
    private static final Duration DROP_INTERVAL = Duration.ofSeconds(20);

    /**
     * The client that simulates an application. It writes numbered rows and reads them back, and reports at the end
     * whether every acknowledged row still exists.
     */
    private final CassandraWitness witness;

    private final TableDropper dropper;
    private final CqlClientConfig sourceConfig;
    private final Supplier<CqlClientConfig> targetConfig;

    private CassandraDemoWorkload(
            CassandraWitness witness,
            TableDropper dropper,
            CqlClientConfig sourceConfig,
            Supplier<CqlClientConfig> targetConfig) {
        this.witness = witness;
        this.dropper = dropper;
        this.sourceConfig = sourceConfig;
        this.targetConfig = targetConfig;
    }

    /**
     * Starts the demo's Cassandra clients.
     *
     * @param sourceConfig how the clients reach the cluster before the migration
     * @param targetConfig how they reach it afterwards; it is evaluated only from the cutover on
     */
    static CassandraDemoWorkload start(
            ConvoyClient client,
            ClusterName cluster,
            CqlClientConfig sourceConfig,
            Supplier<CqlClientConfig> targetConfig) {
        return start(client, cluster, sourceConfig, targetConfig, REQUESTS_PER_SECOND);
    }

    static CassandraDemoWorkload start(
            ConvoyClient client,
            ClusterName cluster,
            CqlClientConfig sourceConfig,
            Supplier<CqlClientConfig> targetConfig,
            int requestsPerSecond) {
        CassandraWitness witness = CassandraWitness.start(sourceConfig, requestsPerSecond);
        witness.beginPhase(ClientImpact.BASELINE_PHASE);
        String permitsPath = "/clusters/" + cluster + "/schema-permits";
        TableDropper dropper = TableDropper.start(
                sourceConfig, (keyspace, table) -> requestPermit(client, permitsPath, table), DROP_INTERVAL);
        return new CassandraDemoWorkload(witness, dropper, sourceConfig, targetConfig);
    }

    /**
     * Asks Convoy for permission to change the schema during the migration, as a customer's job would. The result is
     * empty if permission is denied, and the job then tries again later.
     */
    private static Optional<SchemaPermitSource.SchemaPermit> requestPermit(
            ConvoyClient client, String permitsPath, String table) {
        try {
            JsonNode permit = client.post(permitsPath, Map.of("ttl", "PT60S", "purpose", "change " + table));
            return Optional.of(() -> releasePermit(client, permitsPath, permit));
        } catch (ApiErrorException | UncheckedIOException e) {
            // Any error counts as a denied permit: status 423 (Locked), a restarting server, or an unknown cluster.
            return Optional.empty();
        }
    }

    private static void releasePermit(ConvoyClient client, String permitsPath, JsonNode permit) {
        try {
            client.delete(permitsPath + "/" + permit.path("id").asText());
        } catch (ApiErrorException | UncheckedIOException e) {
            // A failed release is harmless, because the schema change permit expires on its own.
            LOG.debugf("Permit %s was not released: %s", permit.path("id").asText(), e.getMessage());
        }
    }

    @Override
    public void startPhase(String name) {
        witness.beginPhase(name);
    }

    @Override
    public void cutOver() {
        CqlClientConfig clientConfig = targetConfig.get();
        witness.cutOver(clientConfig);
        dropper.cutOver(clientConfig);
    }

    @Override
    public void cutBack() {
        witness.cutOver(sourceConfig);
        dropper.cutOver(sourceConfig);
    }

    /**
     * Stops the job that drops tables and the client that writes rows. Then reads back all acknowledged rows, both from
     * a quorum and from each given node's own copy.
     */
    WitnessReport stopAndVerify(List<String> nodes) {
        dropper.stop();
        return witness.stopAndReport(nodes);
    }

    @Override
    public WorkloadResult verifyAndReport(boolean rolledBack) {
        List<String> nodes = (rolledBack ? sourceConfig : targetConfig.get()).contactPoints();
        WitnessReport report = stopAndVerify(nodes);
        DropReport dropReport = dropReport();
        ClientImpact impact = new ClientImpact("Cassandra", report.lost() + report.missedReads(), report.phases());
        return new WorkloadResult(
                List.of(
                        "All " + report.acknowledged()
                                + " rows that the cluster acknowledged were read back, from a quorum"
                                + " and from each node's own copy",
                        impact.describeLatency(),
                        dropReport.done() + " tables were dropped by a client job; Convoy delayed "
                                + dropReport.deferred() + " of its schema changes, and none failed"),
                report.describe() + dropReport.describe(),
                impact.diagnoseFault()
                        .or(() -> findUnverifiedData(report, nodes))
                        .or(() -> findDropFailures(dropReport)));
    }

    private static Optional<String> findUnverifiedData(WitnessReport report, List<String> nodes) {
        // A node that could not be queried is missing from the map and counts as unverified.
        List<String> unverifiedNodes = nodes.stream()
                .filter(node -> !Long.valueOf(0).equals(report.missingByNode().get(node)))
                .toList();
        return report.unreadable() == 0 && unverifiedNodes.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Not every row could be read back: " + report.unreadable() + " were unreadable, and these nodes"
                                + " lack rows of their own or did not answer: " + unverifiedNodes);
    }

    private static Optional<String> findDropFailures(DropReport dropReport) {
        return dropReport.failures() == 0
                ? Optional.empty()
                : Optional.of(dropReport.failures() + " requests of the job that creates and drops tables failed: "
                        + dropReport.messages());
    }

    CassandraWitness witness() {
        return witness;
    }

    /** Runs the action while the job that creates and drops tables is idle. The application goes on. */
    void pauseSchemaChangesDuring(Runnable action) {
        dropper.pauseDuring(action);
    }

    DropReport dropReport() {
        return dropper.report();
    }

    @Override
    public void close() {
        dropper.close();
        witness.close();
    }
}

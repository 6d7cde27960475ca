package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ApiRefusal;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.hooks.delivery.Delivery.DeliveryVerdict;
import io.convoy.lab.cassandraclients.CassandraWitness;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.cassandraclients.DropPermission;
import io.convoy.lab.cassandraclients.DropReport;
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
final class DemoClients implements DemoUsers {

    private static final Logger LOG = Logger.getLogger(DemoClients.class);
    /**
     * The rate of both writes and reads. It is high enough to notice every outage and low enough for two cores that run
     * eight servers.
     */
    private static final int REQUESTS_PER_SECOND = 15;

    /** Drops are infrequent, because each makes every node flush every table. */
    private static final Duration BETWEEN_DROPS = Duration.ofSeconds(12);

    private final CassandraWitness witness;
    private final TableDropper dropper;
    private final ClientRoute before;
    private final Supplier<ClientRoute> after;

    private DemoClients(
            CassandraWitness witness, TableDropper dropper, ClientRoute before, Supplier<ClientRoute> after) {
        this.witness = witness;
        this.dropper = dropper;
        this.before = before;
        this.after = after;
    }

    /**
     * Starts the clients.
     *
     * @param sourceRoute how they reach the cluster before the migration
     * @param targetRoute how they reach it afterwards; it is evaluated only from the cutover on
     */
    static DemoClients start(
            ConvoyClient convoy, ClusterName cluster, ClientRoute before, Supplier<ClientRoute> after) {
        CassandraWitness witness = CassandraWitness.start(before, REQUESTS_PER_SECOND);
        witness.phase(ClientTimes.BEFORE);
        String permits = "/clusters/" + cluster + "/schema-permits";
        TableDropper dropper =
                TableDropper.start(before, (keyspace, table) -> permit(convoy, permits, table), BETWEEN_DROPS);
        return new DemoClients(witness, dropper, before, after);
    }

    /**
     * Requests a permit for a schema change, as a customer's job would. If the result is empty, the job tries again
     * later.
     */
    private static Optional<DropPermission.Lease> permit(ConvoyClient convoy, String permits, String table) {
        try {
            JsonNode permit = convoy.post(permits, Map.of("ttl", "PT60S", "purpose", "change " + table));
            return Optional.of(() -> giveBack(convoy, permits, permit));
        } catch (ApiRefusal | UncheckedIOException e) {
            // Any error counts as a denial: status 423, a restarting server, or an unknown cluster.
            return Optional.empty();
        }
    }

    private static void giveBack(ConvoyClient convoy, String permits, JsonNode permit) {
        try {
            convoy.delete(permits + "/" + permit.path("id").asText());
        } catch (ApiRefusal | UncheckedIOException e) {
            // The permit expires on its own.
            LOG.debugf("Permit %s was not released: %s", permit.path("id").asText(), e.getMessage());
        }
    }

    @Override
    public void phase(String name) {
        witness.phase(name);
    }

    @Override
    public void cutOver() {
        ClientRoute route = after.get();
        witness.cutOver(route);
        dropper.cutOver(route);
    }

    @Override
    public void cutBack() {
        witness.cutOver(before);
        dropper.cutOver(before);
    }

    /** Stops the drops and the writes, then reads all rows back, including the local copies on each of these nodes. */
    WitnessReport witnessReport(List<String> nodes) {
        dropper.stop();
        return witness.report(nodes);
    }

    @Override
    public Verdict verdict(boolean rolledBack) {
        List<String> nodes = (rolledBack ? before : after.get()).contactPoints();
        WitnessReport report = witnessReport(nodes);
        DropReport drops = drops();
        ClientTimes times = new ClientTimes("Cassandra", report.lost() + report.missedReads(), report.phases());
        return new Verdict(
                List.of(
                        "All " + report.acknowledged()
                                + " rows that the cluster acknowledged were read back, from a quorum"
                                + " and from each node's own copy",
                        times.pace(),
                        drops.done() + " tables were dropped by a client job; Convoy delayed " + drops.deferred()
                                + " of its schema changes, and none failed"),
                report.text() + drops.text(),
                times.fault().or(() -> incomplete(report, nodes)).or(() -> failed(drops)));
    }

    private static Optional<String> incomplete(WitnessReport report, List<String> nodes) {
        // A node that could not be queried is missing from the map and counts as unverified.
        List<String> unproven = nodes.stream()
                .filter(node -> !Long.valueOf(0).equals(report.missingByNode().get(node)))
                .toList();
        return report.unreadable() == 0 && unproven.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Not every row could be read back: " + report.unreadable() + " were unreadable, and these nodes"
                                + " lack rows of their own or did not answer: " + unproven);
    }

    private static Optional<String> failed(DropReport drops) {
        return drops.failures() == 0
                ? Optional.empty()
                : Optional.of(drops.failures() + " requests of the job that creates and drops tables failed: "
                        + drops.messages());
    }

    CassandraWitness witness() {
        return witness;
    }

    DropReport drops() {
        return dropper.report();
    }

    @Override
    public void close() {
        dropper.close();
        witness.close();
    }
}

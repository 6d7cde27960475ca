package io.convoy.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.ClusterName;
import io.convoy.cli.client.ApiRefusal;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.hooks.delivery.Delivery.Verdict;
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

/** Who uses the cluster while it moves: an application that writes and reads, and a job that creates and drops tables. */
final class DemoClients implements DemoUsers {

    private static final Logger LOG = Logger.getLogger(DemoClients.class);
    /** As many writes, and as many reads: enough to notice every gap, and few enough for two cores that run eight servers. */
    private static final int REQUESTS_PER_SECOND = 15;

    /** Each drop has every node flush every table. */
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
     * Begins to use a cluster.
     *
     * @param before how its clients reach it before the move
     * @param after and after it; asked when they are told to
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

    /** What a customer's job does before a schema change: ask for a permit, and come back later where there is none. */
    private static Optional<DropPermission.Lease> permit(ConvoyClient convoy, String permits, String table) {
        try {
            JsonNode permit = convoy.post(permits, Map.of("ttl", "PT60S", "purpose", "change " + table));
            return Optional.of(() -> giveBack(convoy, permits, permit));
        } catch (ApiRefusal | UncheckedIOException e) {
            // Whatever is not a clear yes is a no: 423, a server that restarts, a cluster that it does not know.
            return Optional.empty();
        }
    }

    private static void giveBack(ConvoyClient convoy, String permits, JsonNode permit) {
        try {
            convoy.delete(permits + "/" + permit.path("id").asText());
        } catch (ApiRefusal | UncheckedIOException e) {
            // It expires by itself.
            LOG.debugf("Permit %s was not given back: %s", permit.path("id").asText(), e.getMessage());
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

    /** Stops the drops and the writes, and reads everything again, also each of these nodes' own copies. */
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
        // A node that could not be asked is not in the map, and proves nothing.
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

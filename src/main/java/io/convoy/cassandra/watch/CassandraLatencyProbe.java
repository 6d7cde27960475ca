package io.convoy.cassandra.watch;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.link.NodeAnswers;
import io.convoy.cassandra.link.StorageService;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.run.ClientLatency;
import io.convoy.execution.run.LatencyProbe;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterKind;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/** Reads the latency of client requests from the coordinating nodes over JMX. Nodes that do not answer are ignored. */
@Singleton
final class CassandraLatencyProbe implements LatencyProbe {

    private static final List<String> FAILURES = List.of("Timeouts", "Unavailables", "Failures");

    private final CassandraConnections links;

    CassandraLatencyProbe(CassandraConnections links) {
        this.links = links;
    }

    @Override
    public boolean probes(Cluster cluster) {
        return cluster.kind() == ClusterKind.CASSANDRA;
    }

    @Override
    public Optional<ClientLatency> latency(Cluster cluster) {
        ClusterConnections link = links.to(cluster);
        return ClientLatency.aggregate(NodeAnswers.ask(
                        Ring.of(link).addresses(),
                        address -> link.jmxNode(address).ask(CassandraLatencyProbe::read),
                        links.threads())
                .given()
                .values()
                .stream()
                .flatMap(List::stream)
                .toList());
    }

    private static List<ClientLatency> read(MBeanServerConnection beans) throws IOException, JMException {
        List<ClientLatency> all = new ArrayList<>();
        for (String scope : List.of("Read", "Write")) {
            double failures = 0;
            for (String name : FAILURES) {
                failures += number(beans, scope, name, "OneMinuteRate");
            }
            all.add(new ClientLatency(
                    micros(number(beans, scope, "Latency", "50thPercentile")),
                    micros(number(beans, scope, "Latency", "99thPercentile")),
                    number(beans, scope, "Latency", "OneMinuteRate"),
                    failures));
        }
        return all;
    }

    private static Duration micros(double micros) {
        return Duration.of(Math.round(micros), ChronoUnit.MICROS);
    }

    /**
     * Reads one attribute of a ClientRequest metric. It returns 0 for NaN, which Cassandra reports before the first
     * request.
     */
    private static double number(MBeanServerConnection beans, String scope, String name, String attribute)
            throws IOException, JMException {
        ObjectName bean =
                StorageService.bean("org.apache.cassandra.metrics:type=ClientRequest,scope=" + scope + ",name=" + name);
        double value = ((Number) beans.getAttribute(bean, attribute)).doubleValue();
        return Double.isFinite(value) ? value : 0;
    }
}

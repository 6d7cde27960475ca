package io.convoy.engine.cassandra.simulation;

import io.convoy.inventory.document.ClusterDocument;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.store.MigratedClusterStore;
import io.convoy.migration.plan.model.Finding;
import io.convoy.simulation.SimulatedConvoy;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** What the operator does about the findings of a plan that follows an abandoned run. */
record FollowUpRemedies(SimulatedCluster cluster, SimulatedConvoy convoy) {

    private static final Pattern CLEANUP = Pattern.compile("nodetool cleanup (\\w+)' on every node of (\\w+)");

    private static final Pattern REMOVED_DATACENTER =
            Pattern.compile("Its replication names (\\w+), which has no nodes");

    void follow(Finding finding) {
        REMOVED_DATACENTER.matcher(finding.message()).results().forEach(removed -> {
            String keyspace = finding.subject().replace("keyspace ", "");
            cluster.ring.replicate(
                    keyspace, cluster.ring.replicationOf(keyspace).withoutDatacenter(removed.group(1)));
        });
        CLEANUP.matcher(finding.remedy()).results().forEach(command -> cleanUp(command.group(1), command.group(2)));
        if (finding.remedy().contains("a rollback has decommissioned")) {
            cluster.ring.departed.stream()
                    .filter(server -> server.isNew() && cluster.ring.machines.containsValue(server))
                    .forEach(this::delete);
        }
        if (finding.remedy().contains("from the target")
                && cluster.ring.departed.stream().anyMatch(server -> server.isNew() && server.isLost)) {
            editEntry(entry -> entry.withMove(
                    entry.datacenters(),
                    entry.target()
                            .map(target -> target.withDatacenters(target.datacenters().stream()
                                    .map(planned -> planned.withDatacenter(withoutLostNodes(planned.datacenter())))
                                    .toList()))));
        }
        if (finding.message().contains("could not observe it")) {
            correctContactPoint();
        }
        if (finding.remedy().contains("Start stopped clients")) {
            cluster.clients.listApplications().stream()
                    .filter(application -> !application.isRunning)
                    .toList()
                    .forEach(application -> cluster.clients.start(
                            application.datacenter.replace("new", "old"), application.datacenter));
        }
    }

    private Datacenter withoutLostNodes(Datacenter planned) {
        List<Node> nodes = cluster.ring.listMembers(planned.name()).stream()
                .map(server -> new Node(server.address, Optional.of(server.address), server.rack, Optional.empty()))
                .toList();
        return nodes.size() < cluster.replicas
                ? planned
                : new Datacenter(
                        planned.name(),
                        planned.provider(),
                        planned.region(),
                        new NamedNodes(nodes),
                        planned.controllers());
    }

    private void correctContactPoint() {
        Endpoint old = convoy.entry().access().orElseThrow().contactPoints().get(0);
        cluster.ring.members.stream()
                .filter(server -> server.isUp && server.isNew())
                .findFirst()
                .ifPresent(server -> editEntry(entry -> new ClusterDocument(ClusterDocument.of(entry)
                                .json()
                                .replace(old.toString(), server.address + ":" + old.port()))
                        .toCluster()));
    }

    private void editEntry(UnaryOperator<Cluster> change) {
        convoy.get(MigratedClusterStore.class).amendEntry(convoy.entry().name(), change, SimulatedConvoy.OPERATOR);
    }

    private void cleanUp(String keyspace, String datacenter) {
        for (Server server : cluster.ring.listMembers(datacenter)) {
            cluster.rows.listIn(keyspace, Span.RING).forEach(row -> row.cells.remove(server));
            server.availableRanges.remove(keyspace);
        }
    }

    private void delete(Server server) {
        cluster.stop(server);
        cluster.ring.machines.remove(server.address);
    }
}

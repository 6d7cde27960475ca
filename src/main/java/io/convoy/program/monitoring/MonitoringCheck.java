package io.convoy.program.monitoring;

import io.convoy.common.base.HostResolver;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.nodestatus.ObservedMembers;
import io.convoy.migration.plan.model.PlannedNode;
import io.convoy.program.aftercare.MovedNodes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/** The aftercare item {@code monitoring}. It repeats a {@link MonitoringAudit} until that finds no problem. */
@Singleton
class MonitoringCheck implements AftercareCheck {
    private static final Logger LOG = Logger.getLogger(MonitoringCheck.class);
    private static final Duration DUE_AFTER = Duration.ofDays(3);

    /** For this long after a move the monitoring is likely being changed, so the check is repeated more often. */
    private static final Duration TRANSITION = Duration.ofHours(1);

    private static final Duration TRANSITION_INTERVAL = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMinutes(30);

    private final MonitoringConfig config;
    private final PrometheusServers servers;
    private final ObservedMembers members;
    private final HostResolver resolver;

    MonitoringCheck(
            MonitoringConfig config, PrometheusServers servers, ObservedMembers members, HostResolver resolver) {
        this.resolver = resolver;
        this.config = config;
        this.servers = servers;
        this.members = members;
    }

    @Override
    public String name() {
        return "monitoring";
    }

    @Override
    public List<ItemDefinition> defineItems(MovedCluster cluster) {
        return cluster.isSimulated() || MovedNodes.of(cluster).added().isEmpty()
                ? List.of()
                : List.of(new ItemDefinition(
                        name(),
                        "Monitoring of the new nodes",
                        "Let Prometheus scrape the new nodes " + (cluster.keepsSource() ? "as well as" : "instead of")
                                + " the old ones, and update the alert rules and dashboards.",
                        DUE_AFTER,
                        ItemDefinition.Start.AUTOMATIC));
    }

    @Override
    public CheckResult poll(ItemContext context) {
        if (config.prometheusUrl().isEmpty()) {
            return new CheckResult.Open(
                    "Set convoy.monitoring.prometheus-url so that Convoy can check this, or check it by hand and confirm it",
                    List.of(),
                    Optional.of(INTERVAL));
        }
        PrometheusClient prometheus = servers.createClient();
        MonitoringAudit audit = new MonitoringAudit(
                prometheus,
                config.oldPrometheusUrl().map(servers::createClient).orElse(prometheus),
                config.dashboards().map(DashboardReader::readDirectory),
                resolver);
        Run run = context.cluster().run();
        Findings findings = new Findings();
        Coverage earlier = context.loadMemory(Coverage.class).orElse(Coverage.NONE);
        context.saveMemory(
                audit.run(listNodes(context.cluster()), run.createdAt(), run.changedAt(), earlier, findings));
        if (!findings.listConfidential().isEmpty()) {
            LOG.infof("Monitoring of %s: %s", run.cluster(), String.join("; ", findings.listConfidential()));
        }
        return findings.toResult(
                context.now().isBefore(run.changedAt().plus(TRANSITION)) ? TRANSITION_INTERVAL : INTERVAL);
    }

    /**
     * Returns the moved nodes. If the plan lacks the new nodes' addresses, as on Kubernetes, the observed nodes are
     * used.
     */
    private MovedNodes listNodes(MovedCluster cluster) {
        MovedNodes planned = MovedNodes.of(cluster);
        if (planned.added().stream().allMatch(node -> node.address().isPresent())) {
            return planned;
        }
        List<PlannedNode> observed = members.findRunningNodes(cluster.name()).stream()
                .filter(node -> planned.addedDatacenters().contains(node.datacenter()))
                .map(node -> new PlannedNode(
                        node.name(), node.rack(), Optional.of(node.address()), Optional.empty(), Optional.empty()))
                .toList();
        return observed.size() < planned.added().size()
                ? planned
                : new MovedNodes(
                        planned.retired(),
                        observed,
                        planned.retiredDatacenters(),
                        planned.addedDatacenters(),
                        planned.controllers());
    }
}

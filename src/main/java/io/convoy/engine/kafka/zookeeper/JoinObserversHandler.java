package io.convoy.engine.kafka.zookeeper;

import io.convoy.engine.kafka.model.ZooKeeperServerState.ServerMode;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Endpoint;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StatelessHandler;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.JoinObservers;
import io.convoy.migration.plan.model.PlannedServer;
import io.convoy.migration.provision.SettingsComparison;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Waits until the new ZooKeeper servers have joined the Kafka cluster's existing ensemble as observers and have caught
 * up with it, and compares their settings with the plan's. The mode {@code SILENT} means that a server does not
 * respond, and {@code LOOKING} that it has found no leader.
 */
@Singleton
class JoinObserversHandler implements StatelessHandler<JoinObservers> {

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration BLOCKED_POLL_INTERVAL = Duration.ofSeconds(5);

    @Override
    public Outcome advance(JoinObservers step, StepContext context) {
        ZooKeeperAccess access = ZooKeeperAccess.of(context.cluster());
        FourLetterCommands commands = access.commands();
        Map<PlannedServer, ServerMode> modes = new LinkedHashMap<>();
        step.servers()
                .forEach(server -> modes.put(
                        server, commands.readState(server.parsedEndpoint()).mode()));
        List<String> notObserving = modes.entrySet().stream()
                .filter(entry -> entry.getValue() == ServerMode.SILENT || entry.getValue() == ServerMode.LOOKING)
                .map(entry -> entry.getKey().endpoint())
                .toList();
        if (!notObserving.isEmpty()) {
            return Outcome.waiting(
                    notObserving.size() + " of " + modes.size() + " servers do not observe the ensemble yet, "
                            + notObserving.get(0)
                            + " among them. If this lasts, check that they reach the quorum and election ports of the old servers, and have the same sslQuorum and quorum.auth settings"
                            + commands.findTlsFailure(Endpoint.parse(notObserving.get(0)))
                                    .map(failure -> ". " + failure)
                                    .orElse(""),
                    POLL_INTERVAL);
        }
        SettingsComparison comparison = new SettingsComparison();
        modes.forEach((server, mode) -> new ObserverCheck(
                        server,
                        mode,
                        commands.listAllowedCommands(server.parsedEndpoint(), ZooKeeperSettings.REQUIRED_COMMANDS),
                        commands.readSettings(server.parsedEndpoint()))
                .addTo(comparison, step.settings().orElse(Map.of())));
        if (comparison.hasCriticalDifferences()) {
            return comparison.toOutcome();
        }
        Provisioning.of(context.cluster()).zooKeeperSettings().forEach(comparison::recordDeliberateChange);
        step.servers().forEach(server -> ZnodeClient.catchUp(access, server.parsedEndpoint()));
        Optional<String> refusal = findSuperuserRefusal(step, context.cluster());
        if (refusal.isPresent()) {
            return new Outcome.Blocked(
                    KafkaCode.RIGHTS_MISSING,
                    refusal.get() + ". Convoy could not delete other applications' znodes after the fork. Set "
                            + ZooKeeperSecuritySettings.SUPER_DIGEST
                            + " on every new server to the digest of metadata.credentials, and restart it",
                    BLOCKED_POLL_INTERVAL);
        }
        List<String> evidence = new ArrayList<>();
        evidence.add("All " + modes.size() + " ZooKeeper servers of " + step.datacenter() + " observe the ensemble of "
                + String.join(", ", step.voters()) + " and have caught up with its leader");
        evidence.addAll(comparison.evidence());
        return new Outcome.Done(evidence);
    }

    /** Tests the superuser on the new servers while a rollback is still possible. A promotion does not need it there. */
    private static Optional<String> findSuperuserRefusal(JoinObservers step, Cluster cluster) {
        if (step.settings()
                .filter(settings -> settings.containsKey("reconfigEnabled"))
                .isPresent()) {
            return Optional.empty();
        }
        List<Endpoint> servers =
                step.servers().stream().map(PlannedServer::parsedEndpoint).toList();
        return ZooKeeperAccess.findMetadata(cluster).flatMap(metadata -> EnsembleAcls.read(
                        ZooKeeperAccess.of(metadata), servers, metadata.chroot().orElse("/"))
                .refusal());
    }
}

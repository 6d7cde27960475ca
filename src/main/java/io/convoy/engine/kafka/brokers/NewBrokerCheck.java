package io.convoy.engine.kafka.brokers;

import io.convoy.engine.kafka.config.BrokerComparison;
import io.convoy.engine.kafka.model.BrokerConfiguration;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.PlannedBroker;
import io.convoy.migration.provision.SettingsComparison;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks new brokers before they get any data: all must be registered, and their effective settings must match the
 * source and the plan.
 *
 * @param plannedSettings the settings in which the plan deliberately departs from the source
 */
record NewBrokerCheck(String datacenter, List<PlannedBroker> brokers, Map<String, String> plannedSettings) {

    private static final Duration POLL_DELAY = Duration.ofSeconds(2);
    private static final Duration BLOCKED_POLL_DELAY = Duration.ofSeconds(10);

    List<BrokerId> brokerIds() {
        return brokers.stream().map(broker -> new BrokerId(broker.id())).toList();
    }

    /**
     * Returns an outcome that makes the step wait if any new broker has not joined the cluster yet; empty once all
     * have.
     */
    Optional<Outcome> awaitRegistration(LiveBrokers liveBrokers) {
        List<PlannedBroker> missing = brokers.stream()
                .filter(broker -> liveBrokers.findBroker(broker.id()).isEmpty())
                .toList();
        return missing.stream()
                .findFirst()
                .map(first -> Outcome.waiting(
                        missing.size() + " of " + brokers.size() + " brokers have not joined yet, " + first.node()
                                + " (" + first.id() + ") among them. If it runs, check its id and its listeners",
                        POLL_DELAY));
    }

    /**
     * Compares the new brokers' settings with the planned ones and with those of the old broker that has the lowest id.
     * The planner used the same rule to pick the broker whose settings it copied.
     */
    Outcome compareSettings(
            Cluster cluster,
            String clusterId,
            Map<BrokerId, BrokerConfiguration> oldBrokerConfigs,
            Map<BrokerId, BrokerConfiguration> newBrokerConfigs) {
        BrokerConfiguration source = BrokerConfiguration.ofFirstBroker(oldBrokerConfigs);
        if (oldBrokerConfigs.isEmpty()) {
            return new Outcome.Blocked(
                    RunCode.NODES_DOWN,
                    "No old broker is up, so the settings of " + datacenter
                            + " cannot be compared. Start an old broker",
                    BLOCKED_POLL_DELAY);
        }
        BrokerComparison comparison = new BrokerComparison(source, plannedSettings);
        SettingsComparison result = comparison.result();
        for (PlannedBroker broker : brokers) {
            comparison.compareBroker(
                    broker, newBrokerConfigs.getOrDefault(new BrokerId(broker.id()), BrokerConfiguration.UNKNOWN));
            if (source.runtime().effective().isEmpty()) {
                result.recordNotChecked(
                        broker.node(), "settings that the plan does not name, because the source reports none");
            }
        }
        MigrationNodes.of(cluster)
                .targetControllers()
                .forEach(controller -> result.recordNotChecked(
                        controller.name(), "all settings, because Convoy does not connect to dedicated controllers"));
        Provisioning.of(cluster).serverSettings().forEach((key, value) -> {
            if (value.equals(plannedSettings.get(key))) {
                result.recordDeliberateChange(key, value);
            }
        });
        if (result.hasCriticalDifferences()) {
            return result.toOutcome();
        }
        List<String> evidence = new ArrayList<>(result.evidence());
        evidence.add(
                0,
                "All " + brokers.size() + " brokers of " + datacenter + " are up in their racks, in the cluster "
                        + clusterId);
        return new Outcome.Done(evidence);
    }
}

package io.convoy.engine.cassandra.preflight;

import io.convoy.common.base.SecretReference;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The server-wide settings that apply to all Cassandra plans.
 *
 * @param superuser the name of the role that Convoy creates for itself
 * @param password the location of that role's password
 * @param rates the rates from which step durations are estimated
 * @param comparedPercentByEnvironment the percentage of each keyspace that is compared between datacenters; an
 *     environment that is not listed gets the bounded sample
 */
public record PlanningPolicy(
        String superuser,
        SecretReference password,
        WorkRates rates,
        Map<Environment, Integer> comparedPercentByEnvironment) {

    public PlanningPolicy {
        comparedPercentByEnvironment = Map.copyOf(comparedPercentByEnvironment);
    }

    /**
     * Creates a policy with the bounded sample in every environment.
     */
    public PlanningPolicy(String superuser, SecretReference password, WorkRates rates) {
        this(superuser, password, rates, Map.of());
    }

    /**
     * Returns, by keyspace, the percentage of data to compare between the old and the new datacenter. Keyspaces with the bounded sample are left out, and the result is empty if all of them are.
     */
    public Optional<Map<String, Integer>> findSamplePercentages(Cluster cluster, List<String> keyspaces) {
        Map<String, Integer> percentByKeyspace = new TreeMap<>();
        Optional<Integer> defaultPercent = Optional.ofNullable(comparedPercentByEnvironment.get(cluster.environment()));
        keyspaces.forEach(keyspace -> {
            boolean isUserKeyspace = !keyspace.startsWith("system_");
            cluster.target().stream()
                    .flatMap(target -> target.keyspaces().stream())
                    .filter(options -> options.name().equals(keyspace))
                    .findFirst()
                    .flatMap(KeyspaceOptions::percent)
                    .or(() -> defaultPercent.filter(any -> isUserKeyspace))
                    .ifPresent(percent -> percentByKeyspace.put(keyspace, percent));
        });
        return percentByKeyspace.isEmpty() ? Optional.empty() : Optional.of(percentByKeyspace);
    }
}

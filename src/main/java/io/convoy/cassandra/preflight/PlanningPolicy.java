package io.convoy.cassandra.preflight;

import io.convoy.base.SecretReference;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The server-wide settings that apply to all Cassandra plans.
 *
 * @param superuser the name of the role that Convoy creates for itself
 * @param password the location of that role's password
 * @param rates the rates from which step durations are estimated
 * @param comparedPercentByEnvironment the percentage of each keyspace that is compared between datacenters; 100 for an
 *     environment that is not listed
 */
public record PlanningPolicy(
        String superuser, SecretReference password, WorkRates pace, Map<Environment, Integer> compared) {

    public PlanningPolicy {
        compared = Map.copyOf(compared);
    }

    /** Creates a policy that compares all data in every environment. */
    public PlanningPolicy(String superuser, SecretReference password, WorkRates pace) {
        this(superuser, password, pace, Map.of());
    }

    /**
     * Returns the percentage to compare for each keyspace that is only sampled. The result is empty if all keyspaces
     * are compared in full.
     */
    public Optional<Map<String, Integer>> samples(DatacenterMigration move) {
        Map<String, Integer> samples = new TreeMap<>();
        int usual = compared.getOrDefault(move.cluster().environment(), 100);
        move.comparedKeyspaces().forEach(keyspace -> {
            boolean isUsers = !keyspace.startsWith("system_");
            int percent = move.wish(keyspace).flatMap(KeyspaceOptions::percent).orElse(isUsers ? usual : 100);
            if (percent < 100) {
                samples.put(keyspace, percent);
            }
        });
        return samples.isEmpty() ? Optional.empty() : Optional.of(samples);
    }
}

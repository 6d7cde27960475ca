package io.convoy.cassandra.ring;

import io.convoy.cassandra.model.Member;
import io.convoy.cassandra.settings.EffectiveSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * How a cluster's nodes are configured, and what kept Convoy from reading them. All maps of nodes are by address.
 *
 * @param settings of each node that answered CQL
 * @param cqlFailures why the other nodes did not, with the layer that failed
 * @param jmxFailures the same for JMX
 * @param limitedRoles the datacenters of each role that may not use all of them
 * @param tokens all Murmur3 tokens of the ring
 * @param ownPasswordMissing whether the server lacks the password for Convoy's own superuser
 * @param defaultRoleMissing whether the role {@code cassandra} was not found, in whatever state
 */
public record ClusterConfiguration(
        Map<String, EffectiveSettings> settings,
        Map<String, String> cqlFailures,
        Map<String, String> jmxFailures,
        Map<String, Set<String>> limitedRoles,
        Set<Long> tokens,
        boolean ownPasswordMissing,
        boolean defaultRoleMissing) {

    public static final ClusterConfiguration UNKNOWN =
            new ClusterConfiguration(Map.of(), Map.of(), Map.of(), Map.of(), Set.of(), false, false);

    public ClusterConfiguration {
        settings = Map.copyOf(settings);
        cqlFailures = Map.copyOf(cqlFailures);
        jmxFailures = Map.copyOf(jmxFailures);
        limitedRoles = Collections.unmodifiableMap(new TreeMap<>(limitedRoles));
        tokens = Set.copyOf(tokens);
    }

    /** What most of these nodes have; unknown if none of them answered. */
    public EffectiveSettings commonSettings(List<Member> nodes) {
        return EffectiveSettings.commonOf(nodes.stream()
                .map(node -> settings.get(node.address()))
                .filter(Objects::nonNull)
                .toList());
    }
}

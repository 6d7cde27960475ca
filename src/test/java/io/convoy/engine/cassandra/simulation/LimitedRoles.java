package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.search.Invariant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The applications' roles with {@code ACCESS TO DATACENTERS}. Each is named after its old datacenter. */
final class LimitedRoles {

    private static final Pattern DATACENTER = Pattern.compile("'(\\w+)'");

    private final Map<String, Set<String>> datacentersByRole = new TreeMap<>();

    void limitToOwnDatacenters(ServerRing ring) {
        for (Server server : ring.members) {
            server.settings.put("network_authorizer", "CassandraNetworkAuthorizer");
            datacentersByRole.put(server.datacenter, Set.of(server.datacenter));
        }
    }

    void alter(String role, String accessClause) {
        datacentersByRole.put(
                role,
                DATACENTER
                        .matcher(accessClause)
                        .results()
                        .map(name -> name.group(1))
                        .collect(Collectors.toSet()));
    }

    Stream<Map<String, Object>> listRows() {
        return datacentersByRole.entrySet().stream()
                .map(role -> Map.of("role", "roles/" + role.getKey(), "dcs", role.getValue()));
    }

    void checkAccess(Clients clients) {
        datacentersByRole.forEach((role, datacenters) -> {
            Clients.Application application = clients.getApplication(role);
            if (application.isRunning && !datacenters.contains(application.datacenter)) {
                throw Invariant.PROTECTION.violated(
                        "locked-out", "the clients of " + application.datacenter + " may only use " + datacenters);
            }
        });
    }
}

package io.convoy.lab.k8ssandra;

import com.datastax.oss.driver.api.core.DriverException;
import io.convoy.base.ClusterName;
import io.convoy.lab.cassandraclients.ClientRoute;
import io.convoy.lab.cassandraclients.ClusterAdministrator;
import io.convoy.lab.files.LabException;
import io.convoy.lab.nodes.Lab;
import io.convoy.lab.nodes.LabNode;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Superuser sessions with the lab's Cassandra rings, for the simulated operators. The real operators need no login
 * inside a pod. The simulated ones try every superuser that a secret has named, on every datacenter.
 */
final class Rings implements AutoCloseable {

    private final Lab lab;
    private final Map<ClusterName, Map<String, String>> superusers = new HashMap<>();
    private final Map<ClusterName, ClusterAdministrator> sessions = new HashMap<>();

    Rings(Lab lab) {
        this.lab = lab;
    }

    synchronized void remember(ClusterName ring, String user, String password) {
        superusers.computeIfAbsent(ring, unused -> new LinkedHashMap<>()).put(user, password);
    }

    /**
     * Runs an action as a superuser. Throws {@link LabException} if no login succeeds or Cassandra rejects the request.
     */
    synchronized <T> T ask(ClusterName ring, Function<ClusterAdministrator, T> work) {
        try {
            return work.apply(sessions.computeIfAbsent(ring, this::login));
        } catch (DriverException e) {
            forget(ring);
            throw new LabException("Cassandra refused: " + e.getMessage(), e);
        }
    }

    void change(ClusterName ring, Consumer<ClusterAdministrator> work) {
        ask(ring, administrator -> {
            work.accept(administrator);
            return true;
        });
    }

    private void forget(ClusterName ring) {
        ClusterAdministrator session = sessions.remove(ring);
        if (session != null) {
            session.close();
        }
    }

    private ClusterAdministrator login(ClusterName ring) {
        Map<String, List<String>> datacenters = lab.directory().nodes().stream()
                .filter(node -> node.description().cluster().equals(ring.value()))
                .filter(LabNode::isReady)
                .collect(Collectors.groupingBy(
                        node -> node.description().datacenter(),
                        Collectors.mapping(LabNode::address, Collectors.toList())));
        for (Map.Entry<String, String> superuser :
                superusers.getOrDefault(ring, Map.of()).entrySet()) {
            for (Map.Entry<String, List<String>> datacenter : datacenters.entrySet()) {
                try {
                    return ClusterAdministrator.login(new ClientRoute(
                            datacenter.getValue(), datacenter.getKey(), superuser.getKey(), superuser.getValue()));
                } catch (DriverException e) {
                    // Another datacenter may have the roles that this one lacks.
                }
            }
        }
        throw new LabException("No node of " + ring + " lets a superuser in: " + datacenters);
    }

    @Override
    public synchronized void close() {
        sessions.values().forEach(ClusterAdministrator::close);
        sessions.clear();
    }
}

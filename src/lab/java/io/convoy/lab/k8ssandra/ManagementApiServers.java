package io.convoy.lab.k8ssandra;

import io.convoy.lab.management.ManagementApiServer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds a simulated K8ssandra Management API server for every test pod whose Cassandra node has been up at some point.
 */
final class ManagementApiServers implements AutoCloseable {

    private final Map<String, ManagementApiServer> byAddress = new ConcurrentHashMap<>();
    /**
     * The pods whose next rebuild must fail, at a test's request. A pod is removed from the set when that rebuild runs,
     * so that a retry can succeed.
     */
    private final Set<String> podsWithFailingRebuild = ConcurrentHashMap.newKeySet();

    void ensureStarted(String pod, String address) {
        byAddress.computeIfAbsent(
                address, unused -> ManagementApiServer.start(address, () -> podsWithFailingRebuild.remove(pod)));
    }

    void failNextRebuildOf(String pod) {
        podsWithFailingRebuild.add(pod);
    }

    @Override
    public void close() {
        byAddress.values().forEach(ManagementApiServer::close);
        byAddress.clear();
    }
}

package io.convoy.lab.k8ssandra;

import io.convoy.lab.management.ManagementApiServer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the Management API server of every pod whose node has been up at some point. */
final class ManagementApiServers implements AutoCloseable {

    private final Map<String, ManagementApiServer> byAddress = new ConcurrentHashMap<>();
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

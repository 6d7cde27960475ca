package io.convoy.lab.k8ssandra;

import io.convoy.lab.management.ManagementApi;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the Management API server of every pod whose node has been up at some point. */
final class ManagementApis implements AutoCloseable {

    private final Map<String, ManagementApi> byAddress = new ConcurrentHashMap<>();
    private final Set<String> broken = ConcurrentHashMap.newKeySet();

    void open(String pod, String address) {
        byAddress.computeIfAbsent(address, unused -> ManagementApi.start(address, () -> broken.remove(pod)));
    }

    void breakRebuildOf(String pod) {
        broken.add(pod);
    }

    @Override
    public void close() {
        byAddress.values().forEach(ManagementApi::close);
        byAddress.clear();
    }
}

package io.convoy.inventory.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The tenants to which clusters have belonged over time. Time is measured in sequence numbers of the audit log. */
public final class TenantTimeline {

    private final Map<String, NavigableMap<Long, Optional<String>>> changes = new HashMap<>();

    /** A cluster's tenant, or its lack of one, for the audit entries after {@code since}. */
    record Change(String cluster, long since, Optional<String> tenant) {}

    TenantTimeline(List<Change> all) {
        all.forEach(change -> changes.computeIfAbsent(change.cluster(), cluster -> new TreeMap<>())
                .put(change.since(), change.tenant()));
    }

    /** Returns the tenant that the cluster had when the audit entry with this sequence number was written. */
    public Optional<String> findTenant(String cluster, long sequence) {
        return Optional.ofNullable(changes.get(cluster))
                .map(history -> history.lowerEntry(sequence))
                .flatMap(Map.Entry::getValue);
    }

    Optional<Long> findLastChange(String cluster) {
        return Optional.ofNullable(changes.get(cluster)).map(NavigableMap::lastKey);
    }
}

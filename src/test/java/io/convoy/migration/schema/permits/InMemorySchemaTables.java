package io.convoy.migration.schema.permits;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.RunId;
import io.convoy.migration.schema.freeze.NodeGuardrails;
import io.convoy.simulation.Beans;
import io.convoy.simulation.VirtualTime;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Stands in for one cluster's stored freeze, permits and original guardrails in a simulation. */
public final class InMemorySchemaTables {

    private final Map<UUID, PermitRow> permits = new HashMap<>();
    private final Map<List<String>, NodeGuardrails.GuardrailSetting> originals = new LinkedHashMap<>();
    private final Map<List<Object>, Instant> refusedAt = new HashMap<>();
    private final Freezes freezes = new Freezes();
    private List<ClusterName> guarded = List.of();

    public void install(Beans beans) {
        beans.standIn(FreezeStore.class, freezes);
        beans.standIn(OperatorFreezeStore.class, new NoOperatorFreezes());
        Stream.of(PermitStore.class, WaitingJobs.class, ClusterLock.class, beans.findType("OriginalGuardrailStore"))
                .forEach(store -> beans.standIn(store, this));
    }

    void insert(Permit permit) {

        permits.put(permit.id(), new PermitRow(permit));
    }

    List<Permit> listOpen(ClusterName cluster, Instant now) {
        return permits.values().stream()
                .filter(row -> row.isOpen(now))
                .map(PermitRow::toPermit)
                .sorted(Comparator.comparing(Permit::grantedAt))
                .toList();
    }

    Optional<PermitRow> findRow(ClusterName cluster, UUID id) {
        return Optional.ofNullable(permits.get(id));
    }

    void requireAllowed(SchemaPermission permission, ClusterName cluster, Actor caller, Optional<String> purpose) {
        List<Object> job = List.of(caller, purpose);
        if (permission.allowed()) {
            refusedAt.remove(job);
        } else if (permission.awaitsGap()
                || refusedAt
                        .getOrDefault(job, Instant.MIN)
                        .isAfter(VirtualTime.now().minus(WaitingJobs.RETURN_TIME))) {
            refusedAt.put(job, VirtualTime.now());
        }
        permission.requireAllowed();
    }

    int count(ClusterName cluster) {
        return (int) refusedAt.values().stream()
                .filter(VirtualTime.now().minus(WaitingJobs.RETURN_TIME)::isBefore)
                .count();
    }

    void lockPermits(ClusterName cluster) {}

    <T> T withNodeLock(ClusterName cluster, Callable<T> action) throws Exception {
        return action.call();
    }

    <T> Optional<T> withNodeLockIfFree(ClusterName cluster, Callable<T> action) throws Exception {
        return Optional.of(action.call());
    }

    void saveIfAbsent(ClusterName cluster, RunId run, Collection<NodeGuardrails.GuardrailSetting> settings) {
        settings.forEach(setting -> originals.putIfAbsent(List.of(setting.node(), setting.name()), setting));
        guarded = List.of(cluster);
    }

    List<NodeGuardrails.GuardrailSetting> listByCluster(ClusterName cluster) {
        return originals.values().stream()
                .sorted(Comparator.comparing(NodeGuardrails.GuardrailSetting::node)
                        .thenComparing(NodeGuardrails.GuardrailSetting::name))
                .toList();
    }

    List<ClusterName> listClustersWithLeftovers() {
        return freezes.freeze.isEmpty() && !originals.isEmpty() ? guarded : List.of();
    }

    void deleteAllExcept(ClusterName cluster, Collection<String> nodes) {
        originals.values().removeIf(setting -> !nodes.contains(setting.node()));
    }

    final class Freezes {

        private Optional<SchemaFreeze> freeze = Optional.empty();

        Optional<SchemaFreeze> findByCluster(ClusterName cluster) {
            return freeze;
        }

        boolean hasGuardedNodes(ClusterName cluster) {
            return !originals.isEmpty();
        }

        List<SchemaFreeze> listFreezes() {
            return freeze.stream().toList();
        }

        void insert(SchemaFreeze inserted) {
            freeze = Optional.of(inserted);
        }

        void updateState(SchemaFreeze updated) {
            requireVersion(updated.version() - 1);
            insert(updated);
        }

        void remove(SchemaFreeze removed) {
            requireVersion(removed.version());
            freeze = Optional.empty();
        }

        private void requireVersion(long version) {
            if (freeze.filter(stored -> stored.version() == version).isEmpty()) {
                throw new IllegalStateException("The schema freeze was changed by another transaction meanwhile");
            }
        }
    }

    static final class NoOperatorFreezes {

        Optional<OperatorFreeze> findByCluster(ClusterName cluster) {
            return Optional.empty();
        }

        List<ClusterName> listClusters() {
            return List.of();
        }
    }
}

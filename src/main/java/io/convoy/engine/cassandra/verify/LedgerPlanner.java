package io.convoy.engine.cassandra.verify;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.ring.Peer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans a keyspace's repair commands, and carries stored progress over to the present ring.
 *
 * <ul>
 *   <li>A new address changes nothing, because commands are planned from the nodes' positions in {@link
 *       CommandCoverage#hosts}.
 *   <li>A replaced node's commands are repeated.
 *   <li>If tokens were added, a finished keyspace repeats the commands of new nodes, and an unfinished one starts again.
 * </ul>
 *
 * @param nodes the addresses of the nodes that take part
 * @param batch the slice of the ring; empty for all of it
 */
record LedgerPlanner(
        RepairClusterSnapshot snapshot,
        Keyspace keyspace,
        Set<String> nodes,
        Set<String> coordinators,

        Optional<RingBatch> batch) {

    /** Each poll needs the digest of every node for every keyspace. */
    private static final Cache<String, String> HOST_DIGESTS =
            Caffeine.newBuilder().executor(Runnable::run).maximumSize(5_000).build();

    RepairLedger plan(List<OwnedRange> ranges, Supplier<RepairSize> size, Optional<KeyspaceRepairProgress> stored) {
        Supplier<String> fingerprint = () -> qualify(snapshot.ring().describeWithAddresses() + keyspace.replication());
        return stored.filter(progress -> progress.coverage()
                        .map(coverage -> coverage.work().equals(describeWork()))
                        .orElseGet(() -> progress.placementFingerprint().equals(fingerprint.get())))
                .flatMap(progress -> resume(progress, ranges))
                .orElseGet(() -> {
                    RepairLedger ledger = start(fingerprint.get(), size.get(), ranges);
                    stored.ifPresent(ledger::supersede);
                    return ledger;
                });
    }

    private RepairLedger start(String fingerprint, RepairSize size, List<OwnedRange> ranges) {
        List<Peer> hosts = assignPositions(List.of());
        RepairLedger ledger =
                new RepairLedger(fingerprint, size, planCommands(fingerprint, size, hosts, ranges), Optional.empty());
        ledger.setCoverage(describeCoverage(ledger.commands(), hosts));
        return ledger;
    }

    private Optional<RepairLedger> resume(KeyspaceRepairProgress progress, List<OwnedRange> ranges) {
        List<Peer> hosts =
                assignPositions(progress.coverage().map(CommandCoverage::hosts).orElse(List.of()));
        List<RepairCommand> commands = planCommands(progress.placementFingerprint(), progress.size(), hosts, ranges);
        CommandCoverage current =
                progress.coverage().filter(this::isCurrent).orElseGet(() -> describeCoverage(commands, hosts));
        CommandCoverage previous = progress.coverage().orElse(current);
        boolean hasSameRanges = previous.ranges().equals(current.ranges());
        if (!hasSameRanges && !(progress.isComplete() && current.hosts().containsAll(previous.hosts()))) {
            return Optional.empty();
        }
        RepairLedger ledger = new RepairLedger(
                progress.placementFingerprint(),
                progress.size(),
                commands,
                hasSameRanges ? Optional.of(progress) : Optional.empty());
        if (!hasSameRanges) {
            IntStream.range(0, commands.size()).forEach(ledger::markCompleted);
        }
        IntStream.range(0, hosts.size())
                .filter(position -> !previous.hosts().contains(current.hosts().get(position)))
                .forEach(position -> ledger.reopenCommandsOf(hosts.get(position).address()));
        ledger.setCoverage(current);
        return Optional.of(ledger);
    }

    /** Keeps known nodes in their positions. The first order is by address, in which older releases planned too. */
    private List<Peer> assignPositions(List<String> knownHosts) {
        Map<String, Peer> present = new LinkedHashMap<>();
        snapshot.ring().peers().stream()
                .filter(peer -> nodes.contains(peer.address()))
                .forEach(peer -> present.put(digestHostId(peer), peer));
        List<Optional<Peer>> known = knownHosts.stream()
                .map(host -> Optional.ofNullable(present.remove(host)))
                .toList();
        Deque<Peer> newcomers = new ArrayDeque<>(present.values());
        List<Peer> hosts = new ArrayList<>();
        known.forEach(
                host -> host.or(() -> Optional.ofNullable(newcomers.poll())).ifPresent(hosts::add));
        hosts.addAll(newcomers);
        return hosts;
    }

    private List<RepairCommand> planCommands(
            String fingerprint, RepairSize size, List<Peer> hosts, List<OwnedRange> ranges) {

        List<String> addresses = hosts.stream().map(Peer::address).toList();
        String inputs = fingerprint + snapshot.ring().fingerprint() + addresses;
        RepairCommandCache cache = snapshot.commandCache();
        return cache.getOrCreate(new RepairCommandCache.Key(keyspace.name(), inputs, coordinators, size), () -> {
            List<CoordinatorRanges> assignment = cache.getOrAssign(
                    new RepairCommandCache.AssignmentKey(addresses, coordinators, batch, ranges),
                    () -> assignCoordinators(hosts, ranges));
            return RepairCommandPlanner.planCommands(keyspace.name(), assignment, size);
        });
    }

    private List<CoordinatorRanges> assignCoordinators(List<Peer> hosts, List<OwnedRange> ranges) {
        UnaryOperator<String> toPosition = mapToPositions(hosts);
        return CoordinatorRanges.assign(
                        ranges.stream()
                                .flatMap(range -> restrict(range, toPosition))
                                .toList(),
                        coordinators.stream().map(toPosition).collect(Collectors.toSet()))
                .stream()
                .map(assigned -> assigned.withAddresses(
                        position -> hosts.get(Integer.parseInt(position)).address()))
                .toList();
    }

    private Stream<OwnedRange> restrict(OwnedRange owned, UnaryOperator<String> toPosition) {
        List<String> replicas = owned.replicas().stream()
                .filter(nodes::contains)
                .map(toPosition)
                .toList();
        return batch.map(slice -> slice.intersect(owned.range())).orElse(List.of(owned.range())).stream()
                .map(range -> new OwnedRange(range, replicas));
    }

    private CommandCoverage describeCoverage(List<RepairCommand> commands, List<Peer> hosts) {
        return new CommandCoverage(
                snapshot.ring().fingerprint(),
                describeWork(),
                CommandCoverage.digestRanges(commands, mapToPositions(hosts)),
                hosts.stream().map(LedgerPlanner::digestHostId).toList());
    }

    private static UnaryOperator<String> mapToPositions(List<Peer> hosts) {
        Map<String, String> positions = new HashMap<>();
        hosts.forEach(host -> positions.put(host.address(), String.format(Locale.ROOT, "%05d", positions.size())));
        return address -> positions.getOrDefault(address, address);
    }

    private static String digestHostId(Peer peer) {
        return HOST_DIGESTS.get(peer.hostId(), hostId -> Digest.of(hostId).brief());
    }

    private boolean isCurrent(CommandCoverage coverage) {
        return coverage.ring().equals(snapshot.ring().fingerprint());
    }

    private String describeWork() {
        return qualify(keyspace.replication().toString());
    }

    private String qualify(String placement) {
        return Digest.of(placement).brief()
                + batch.map(slice -> " " + slice.index() + "/" + slice.count()).orElse("");
    }
}

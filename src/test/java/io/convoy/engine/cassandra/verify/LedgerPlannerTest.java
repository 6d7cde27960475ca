package io.convoy.engine.cassandra.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.ReadFaults;
import io.convoy.common.base.Digest;
import io.convoy.engine.cassandra.connection.ClusterConnections;
import io.convoy.engine.cassandra.connection.FakeCassandraConnections;
import io.convoy.engine.cassandra.connection.FakeRing;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.engine.cassandra.model.OwnedRange;
import io.convoy.engine.cassandra.model.TestClusters;
import io.convoy.engine.cassandra.model.TokenRange;
import io.convoy.engine.cassandra.ring.Peer;
import io.convoy.engine.cassandra.ring.Ring;
import io.convoy.inventory.model.Endpoint;
import io.convoy.migration.execution.store.StepMemoryRoundTrip;
import io.convoy.migration.plan.model.Replication;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LedgerPlannerTest {
    private static final Keyspace SHOP = new Keyspace("shop", Replication.perDatacenter(Map.of("dc", 3)), List.of());
    private static final RepairSize SIZE = new RepairSize(1L << 40, 40);
    private static final int RANGES = 300;

    @AutoClose
    private final FakeCassandraConnections connections = new FakeCassandraConnections(TestClusters.orders());

    private final List<Peer> peers = new ArrayList<>(IntStream.rangeClosed(1, 12)
            .mapToObj(number -> peer("host" + number, number))
            .toList());

    @Test
    void swappedAndNewAddressesRepeatNothing() {
        RepairLedger before = completeHalf(plan(RANGES, Optional.empty()));
        peers.set(0, peer("host1", 99));
        peers.set(5, peer("host6", 1));

        assertThat(listPending(plan(RANGES, Optional.of(before.toMemory())))).isEqualTo(listPending(before));
    }

    @Test
    void aReplacementRepeatsOnlyItsOwnRanges() {
        RepairLedger before = completeHalf(plan(RANGES, Optional.empty()));
        Set<TokenRange> expected = new HashSet<>(listPending(before));
        before.commands().stream()
                .filter(command -> command.nodes().contains("127.0.1.3"))
                .forEach(command -> expected.addAll(command.ranges()));
        peers.set(2, peer("replacement", 77));

        RepairLedger after = plan(RANGES, Optional.of(before.toMemory()));

        assertThat(listPending(after)).isEqualTo(expected).hasSizeLessThan(before.countRanges());
    }

    @Test
    void newTokensKeepAFinishedKeyspaceButNotTheIndexesOfAnUnfinishedOne() {
        RepairLedger ledger = completeHalf(plan(RANGES, Optional.empty()));
        assertThat(plan(RANGES + 9, Optional.of(ledger.toMemory())).toMemory().countCompleted())
                .isZero();

        IntStream.range(0, ledger.commands().size()).forEach(ledger::markCompleted);
        assertThat(plan(RANGES + 9, Optional.of(ledger.toMemory())).isComplete())
                .isTrue();

        peers.remove(0);
        assertThat(plan(RANGES - 9, Optional.of(ledger.toMemory())).toMemory().countCompleted())
                .as("other nodes have taken over the ranges of a removed one")
                .isZero();
    }

    @Test
    void theProgressOfAReleaseThatPlannedByAddressContinues() {
        Ring ring = createRing(RANGES);
        RepairLedger released = completeHalf(new RepairLedger(
                Digest.of(ring.describeWithAddresses() + SHOP.replication()).brief(),
                SIZE,
                RepairCommandPlanner.planCommands("shop", createRanges(RANGES), Set.copyOf(ring.addresses()), SIZE),
                Optional.empty()));

        RepairLedger resumed = plan(RANGES, Optional.of(released.toMemory()));

        assertThat(resumed.commands()).isEqualTo(released.commands());
        assertThat(listPending(resumed)).isEqualTo(listPending(released));
    }

    private RepairLedger plan(int rangeCount, Optional<KeyspaceRepairProgress> stored) {
        FakeRing fake = new FakeRing();
        ClusterConnections unused =
                connections.reconnect(fake, fake.oldNode, ReadFaults.none()).forCluster(TestClusters.orders());
        Ring ring = createRing(rangeCount);
        Set<String> nodes = Set.copyOf(ring.addresses());
        RepairClusterSnapshot snapshot = new RepairClusterSnapshot(
                unused, unused.connectToAnyNode(), ring, nodes, Map.of(), new RepairCommandCache());
        return new LedgerPlanner(snapshot, SHOP, nodes, nodes, Optional.empty())
                .plan(
                        createRanges(rangeCount),
                        () -> SIZE,
                        stored.map(progress ->
                                StepMemoryRoundTrip.writeAndReadBack(progress, KeyspaceRepairProgress.class)));
    }

    private Ring createRing(int rangeCount) {
        return new Ring(
                "shop",
                "Murmur3Partitioner",
                peers,
                rangeCount + " " + peers.stream().map(Peer::hostId).toList());
    }

    private List<OwnedRange> createRanges(int count) {
        Random random = new Random(1);
        long[] tokens = random.longs(count).sorted().toArray();
        return IntStream.range(0, count)
                .mapToObj(index -> new OwnedRange(
                        new TokenRange("" + tokens[index], "" + tokens[(index + 1) % count]),
                        random.ints(0, peers.size())
                                .distinct()
                                .limit(3)
                                .mapToObj(node -> peers.get(node).address())
                                .toList()))
                .toList();
    }

    private static RepairLedger completeHalf(RepairLedger ledger) {
        IntStream.range(0, ledger.commands().size() / 2).forEach(ledger::markCompleted);
        return ledger;
    }

    private static Set<TokenRange> listPending(RepairLedger ledger) {
        return ledger.listStartableCommands(ledger.findRequiredDownNodes(Set.of())).stream()
                .flatMap(index -> ledger.commandAt(index).ranges().stream())
                .collect(Collectors.toSet());
    }

    private static Peer peer(String hostId, int number) {
        String address = "127.0.1." + number;
        return new Peer(address, new Endpoint(address, 9042), hostId, "dc", "r1", "5.0.9", "v1", 16);
    }
}

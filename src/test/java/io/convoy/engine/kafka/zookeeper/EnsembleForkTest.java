package io.convoy.engine.kafka.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.kafka.zookeeper.EnsembleFork.ForkAction;
import io.convoy.engine.kafka.zookeeper.EnsembleFork.ForkServer;
import io.convoy.engine.kafka.zookeeper.EnsembleFork.ForkState;
import io.convoy.migration.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnsembleForkTest {

    @Test
    void theOthersStopBeforeTheAnchor() {
        assertThat(next(ForkState.OBSERVES, ForkState.OBSERVES, ForkState.OBSERVES))
                .isEqualTo(new ForkAction.Stop(server(3)));
        assertThat(next(ForkState.OBSERVES, ForkState.OBSERVES, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Stop(server(2)));
    }

    @Test
    void theAnchorServesUntilItsRestartAloneCompletesAMajority() {
        assertThat(next(ForkState.OBSERVES, ForkState.STOPPED, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Start(server(2)));
        assertThat(next(Set.of(2), ForkState.OBSERVES, ForkState.LOOKS, ForkState.STOPPED))
                .isEqualTo(new ForkAction.StopAnchor(server(1)));
        assertThat(next(ForkState.OBSERVES)).isEqualTo(new ForkAction.StopAnchor(server(1)));
    }

    @Test
    void aStoppedAnchorStartsFirst() {
        assertThat(next(ForkState.STOPPED, ForkState.STOPPED, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Start(server(1)));
    }

    @Test
    void aServerThatCameBackWithTheOldConfigurationIsNamedAndNotRestartedAgain() {
        assertThat(next(Set.of(2), ForkState.OBSERVES, ForkState.OBSERVES, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Correct(List.of(server(2))));
        assertThat(next(Set.of(1, 2), ForkState.OBSERVES, ForkState.LOOKS, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Correct(List.of(server(1))));
        assertThat(next(Set.of(1, 2), ForkState.VOTES, ForkState.VOTES, ForkState.OBSERVES))
                .isEqualTo(new ForkAction.Correct(List.of(server(3))));
        assertThat(next(ForkState.MISCONFIGURED)).isEqualTo(new ForkAction.Correct(List.of(server(1))));
    }

    @Test
    void anEnsembleThatFormedWithoutTheAnchorIsRefused() {
        assertThat(next(Set.of(2), ForkState.OBSERVES, ForkState.VOTES, ForkState.VOTES))
                .isInstanceOfSatisfying(ForkAction.Refuse.class, refuse -> assertThat(refuse.reason())
                        .contains("zookeeper-1", "version-2"));
    }

    @Test
    void noMoreThanAMajorityWithTheAnchorStartsBeforeThereIsALeader() {
        assertThat(next(Set.of(1, 2), ForkState.LOOKS, ForkState.LOOKS, ForkState.STOPPED))
                .isEqualTo(new ForkAction.AwaitLeader(List.of(server(1), server(2))));
        assertThat(next(Set.of(1, 2), ForkState.STOPPED, ForkState.LOOKS, ForkState.STOPPED))
                .as("the anchor has died")
                .isEqualTo(new ForkAction.Start(server(1)));
        assertThat(next(Set.of(1, 2), ForkState.VOTES, ForkState.VOTES, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Start(server(3)));
    }

    @Test
    void anEmptyAnchorStartsOnlyIfALeaderCanFillIt() {
        assertThat(next(Set.of(2), ForkState.EMPTY, ForkState.LOOKS, ForkState.STOPPED))
                .isInstanceOf(ForkAction.Refuse.class);
        assertThat(next(Set.of(1, 2, 3), ForkState.EMPTY, ForkState.VOTES, ForkState.VOTES))
                .isEqualTo(new ForkAction.Start(server(1)));
    }

    @Test
    void nothingIsStoppedWhileTheAnchorLags() {
        assertThat(next(ForkState.LOOKS, ForkState.OBSERVES, ForkState.OBSERVES))
                .isInstanceOf(ForkAction.Refuse.class);
        assertThat(next(ForkState.STOPPED, ForkState.OBSERVES, ForkState.OBSERVES))
                .isInstanceOf(ForkAction.Refuse.class);
    }

    @Test
    void theAnchorCountsAsObservingWhateverTheStateOfTheOtherServers() {
        assertThat(forkIn(Set.of(), ForkState.OBSERVES, ForkState.LOOKS, ForkState.STOPPED)
                        .isAnchorObserving())
                .isTrue();
        assertThat(forkIn(Set.of(), ForkState.STOPPED, ForkState.STOPPED, ForkState.STOPPED)
                        .isAnchorObserving())
                .isFalse();
        assertThat(forkIn(Set.of(1), ForkState.LOOKS, ForkState.STOPPED, ForkState.STOPPED)
                        .isAnchorObserving())
                .isFalse();
    }

    @Test
    void serversThatACrashedConvoyHadRestartedAreRestartedAgain() {
        assertThat(next(ForkState.OBSERVES, ForkState.LOOKS, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Stop(server(2)));
        assertThat(next(Set.of(2), ForkState.LOOKS, ForkState.LOOKS, ForkState.STOPPED))
                .isEqualTo(new ForkAction.Stop(server(1)));
    }

    /** A world in which servers obey late, and in which Convoy dies before it has noted what it has started. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void theForkAlwaysEndsInOneEnsembleWhoseFirstQuorumHasTheAnchor(int count) {
        for (long seed = 0; seed < 2_000; seed++) {
            World world = new World(count, new Random(seed));
            world.run();
            assertThat(world.quorum).as("seed %d", seed).contains(1);
        }
    }

    private static final class World {
        private final Random random;
        private final TreeMap<Integer, ForkState> servers = new TreeMap<>();
        /** Servers that run with their new settings. */
        private final Set<Integer> changed = new TreeSet<>();

        private final Set<Integer> restarted = new TreeSet<>();
        private Set<Integer> quorum = Set.of();

        World(int count, Random random) {
            this.random = random;
            IntStream.rangeClosed(1, count).forEach(id -> servers.put(id, ForkState.OBSERVES));
        }

        void run() {
            for (int step = 0; step < 1_000; step++) {
                elect();
                List<ForkServer> members = new ArrayList<>();
                servers.forEach((id, running) -> members.add(new ForkServer(server(id), running)));
                EnsembleFork forkIn = new EnsembleFork(members, restarted);
                ForkAction next = forkIn.nextAction();
                if (next instanceof ForkAction.Forked) {
                    return;
                }
                if (next instanceof ForkAction.Stop stop && random.nextBoolean()) {
                    servers.put(stop.server().id(), ForkState.STOPPED);
                    changed.remove(stop.server().id());
                }
                if (next instanceof ForkAction.StopAnchor stop && random.nextBoolean()) {
                    assertThat(changed).as("ready before the anchor stops").hasSize(servers.size() / 2);
                    servers.put(stop.server().id(), ForkState.STOPPED);
                }
                if (next instanceof ForkAction.Start start) {
                    if (random.nextInt(4) > 0) {
                        restarted.add(start.server().id());
                    }
                    servers.put(start.server().id(), ForkState.LOOKS);
                    changed.add(start.server().id());
                }
                assertThat(next).isNotInstanceOf(ForkAction.Refuse.class);
            }
            throw new AssertionError("It did not end: " + servers);
        }

        private void elect() {
            if (changed.size() > servers.size() / 2) {
                if (quorum.isEmpty()) {
                    quorum = Set.copyOf(changed);
                }
                changed.forEach(id -> servers.put(id, ForkState.VOTES));
            }
        }
    }

    private static ForkAction next(ForkState... running) {
        return next(Set.of(), running);
    }

    private static ForkAction next(Set<Integer> restarted, ForkState... running) {
        return forkIn(restarted, running).nextAction();
    }

    private static EnsembleFork forkIn(Set<Integer> restarted, ForkState... running) {
        List<ForkServer> members = IntStream.range(0, running.length)
                .mapToObj(index -> new ForkServer(server(index + 1), running[index]))
                .toList();
        return new EnsembleFork(members, restarted);
    }

    private static PlannedServer server(int id) {
        return new PlannedServer(id, "zookeeper-" + id, "10.0.0." + id + ":2181");
    }
}

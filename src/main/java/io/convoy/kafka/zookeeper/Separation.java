package io.convoy.kafka.zookeeper;

import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.ServerState;
import io.convoy.kafka.model.ServerState.Condition;
import io.convoy.plan.model.PlannedServer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The observations that show whether a forked ensemble is fully separate from the original. Until it is, a deletion in
 * one ensemble also happens in the other.
 *
 * @param newServers the servers of the ensemble that should be separate
 * @param memberships the membership that each of them reports; {@code /zookeeper/config} is not used, because on a
 *     leader it may be outdated
 * @param states the states of these servers
 * @param leaderCounters the {@code mntr} counters of their leader
 * @param serversThatSawProbe the servers of either ensemble that saw a znode written to the other
 */
record Separation(
        List<PlannedServer> own,
        List<EnsembleConfig> members,
        List<ServerState> states,
        Map<String, String> learners,
        List<Endpoint> heard) {

    private static final List<String> NO_LEARNERS = List.of("zk_synced_observers", "zk_synced_non_voting_followers");

    Separation {
        own = List.copyOf(own);
        members = List.copyOf(members);
        states = List.copyOf(states);
        learners = Map.copyOf(learners);
        heard = List.copyOf(heard);
    }

    /** Returns the reasons to doubt the separation; empty if it is proven. */
    List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        if (!heard.isEmpty()) {
            doubts.add(heard + " has received a write from the other ensemble");
        }
        if (states.stream().filter(state -> state.is(Condition.LEADER)).count() != 1
                || !states.stream().allMatch(ServerState::votes)) {
            doubts.add("its servers are not one leader with followers: "
                    + states.stream()
                            .map(state -> state.endpoint() + " " + state.condition())
                            .toList());
        }
        Set<Integer> ids = new TreeSet<>(own.stream().map(PlannedServer::id).toList());
        members.stream()
                .map(config -> config.servers().keySet())
                .filter(said -> !said.equals(ids))
                .findFirst()
                .ifPresent(said -> doubts.add(
                        said.isEmpty()
                                ? "one of its servers does not answer the command conf: allow it in 4lw.commands.whitelist"
                                : "one of its servers reports that it consists of " + said + ", not of " + ids));
        NO_LEARNERS.forEach(counter -> learners(counter)
                .filter(count -> !count.equals("0"))
                .ifPresent(count -> doubts.add("its leader has additional followers: " + counter + "=" + count)));
        // ZooKeeper 3.5 has neither of those counters; it counts observers among its followers.
        learners("zk_followers")
                .filter(count -> !count.equals(followers()))
                .ifPresent(count -> doubts.add("its leader has " + count + " learners instead of " + followers()));
        if (own.size() > 1
                && learners("zk_synced_followers")
                        .filter(count -> count.equals(followers()))
                        .isEmpty()) {
            doubts.add("its leader does not report " + followers() + " followers: "
                    + learners("zk_synced_followers").orElse("no answer to mntr"));
        }
        return doubts;
    }

    private String followers() {
        return Integer.toString(own.size() - 1);
    }

    private Optional<String> learners(String counter) {
        return Optional.ofNullable(learners.get(counter));
    }
}

package io.convoy.kafka.zookeeper;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.plan.model.PlannedServer;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides the next action that turns ZooKeeper observers into a separate ensemble.
 *
 * <p>A write that was acknowledged to a broker may have reached one observer but not yet another. So one server, the
 * anchor, serves the brokers until the end and is part of the first quorum:
 *
 * <ol>
 * <li>All other servers stop. The brokers use the anchor.
 * <li>One server fewer than a majority starts with the new configuration. These servers cannot elect a leader without
 * the anchor.
 * <li>The anchor catches up, stops, and starts with the new configuration. Only this restart leaves the brokers without
 * ZooKeeper.
 * <li>Once there is a leader, the remaining servers start.
 * </ol>
 *
 * @param members the new servers, with the anchor first
 * @param restartedIds the ids of the servers that have been ordered to start with the new configuration
 */
record EnsembleFork(List<ForkServer> members, Set<Integer> restartedIds) {

    EnsembleFork {
        members = List.copyOf(members);
        restartedIds = Set.copyOf(restartedIds);
    }

    /** The states of a new server during the fork. */
    enum ForkState {
        STOPPED,
        /** The server is an observer of the old ensemble and is connected to its leader. */
        OBSERVES,
        /** The server is the leader or a follower of the new ensemble. */
        VOTES,
        /** The server runs but does not serve requests. */
        LOOKS,
        /** The server serves requests standalone, or with members other than the new servers. */
        MISCONFIGURED
    }

    /** A new server and its current state. */
    record ForkServer(
            PlannedServer server, @JsonProperty("running") ForkState state) {
        boolean hasState(ForkState expected) {
            return state == expected;
        }
    }

    /** The next action of the fork. */
    sealed interface ForkAction {
        /** Stop a server that is not needed for now. */
        record Stop(PlannedServer server) implements ForkAction {}

        /** Let the anchor catch up, then stop it. It must be started again at once. */
        record StopAnchor(PlannedServer server) implements ForkAction {}

        /** Start a server with its new configuration. */
        record Start(PlannedServer server) implements ForkAction {}

        /** These servers were started with the wrong configuration. Ordering the same start again would not help. */
        record Correct(List<PlannedServer> servers) implements ForkAction {}

        /** These servers run and have no leader yet. */
        record AwaitLeader(List<PlannedServer> servers) implements ForkAction {}

        /** The fork cannot continue safely in the current state. */
        record Refuse(String reason) implements ForkAction {}

        record Forked() implements ForkAction {}
    }

    /**
     * Returns whether the anchor still observes the old ensemble. While it does, the brokers have a server and the fork
     * can wait for its preconditions.
     */
    boolean isAnchorObserving() {
        return anchor().hasState(ForkState.OBSERVES);
    }

    ForkAction nextAction() {
        List<PlannedServer> misconfigured = selectServers(member -> member.hasState(ForkState.MISCONFIGURED)
                || (member.hasState(ForkState.OBSERVES) && isRestarted(member)));
        if (!misconfigured.isEmpty()) {
            return new ForkAction.Correct(misconfigured);
        }
        if (members.stream().allMatch(member -> member.hasState(ForkState.VOTES))) {
            return new ForkAction.Forked();
        }
        return members.stream().anyMatch(member -> member.hasState(ForkState.VOTES))
                ? completeEnsemble()
                : formFirstQuorum();
    }

    private ForkAction completeEnsemble() {
        if (anchor().hasState(ForkState.OBSERVES)) {
            return new ForkAction.Refuse(
                    "New servers have elected a leader while "
                            + anchor().server().node()
                            + " still serves the brokers, so they lack its latest writes. Keep it running. Stop the other new"
                            + " servers and delete the directory version-2 in their dataDir and dataLogDir; the fork then continues");
        }
        List<PlannedServer> observers = selectServers(member -> member.hasState(ForkState.OBSERVES));
        if (!observers.isEmpty()) {
            return new ForkAction.Correct(observers);
        }
        List<PlannedServer> stopped = selectServers(member -> member.hasState(ForkState.STOPPED));
        return stopped.isEmpty() ? awaitLeader() : new ForkAction.Start(stopped.get(0));
    }

    private ForkAction formFirstQuorum() {
        ForkServer anchor = anchor();
        List<PlannedServer> notYetStopped = selectServers(
                member -> !member.equals(anchor) && !member.hasState(ForkState.STOPPED) && !isRestarted(member));
        if (!notYetStopped.isEmpty()) {
            // A restarted anchor had already caught up before it was stopped.
            return anchor.hasState(ForkState.OBSERVES) || isRestarted(anchor)
                    ? new ForkAction.Stop(notYetStopped.get(notYetStopped.size() - 1))
                    : new ForkAction.Refuse("Server " + anchor.server().endpoint()
                            + ", which must have the latest data, does not observe the source's ensemble while other"
                            + " servers still run: start or repair it. The fork waits");
        }
        if (anchor.hasState(ForkState.STOPPED)) {
            return new ForkAction.Start(anchor.server());
        }
        int runningCount =
                selectServers(member -> !member.hasState(ForkState.STOPPED)).size();
        if (runningCount <= members.size() / 2) {
            return new ForkAction.Start(
                    selectServers(member -> member.hasState(ForkState.STOPPED)).get(0));
        }
        if (isRestarted(anchor)) {
            return awaitLeader();
        }
        return anchor.hasState(ForkState.OBSERVES)
                ? new ForkAction.StopAnchor(anchor.server())
                : new ForkAction.Stop(anchor.server());
    }

    private ForkAction awaitLeader() {
        return new ForkAction.AwaitLeader(selectServers(member -> member.hasState(ForkState.LOOKS)));
    }

    private ForkServer anchor() {
        return members.get(0);
    }

    private boolean isRestarted(ForkServer member) {
        return restartedIds.contains(member.server().id());
    }

    private List<PlannedServer> selectServers(Predicate<ForkServer> condition) {
        return members.stream().filter(condition).map(ForkServer::server).toList();
    }
}

package io.convoy.engine.kafka.zookeeper;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.convoy.migration.plan.model.PlannedServer;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides the next action of a fork, which turns the new ZooKeeper servers from observers of the old ensemble into a
 * separate ensemble with the same data.
 *
 * <p>A write that was acknowledged to a broker may have reached one observer but not yet another. So one server, called
 * the anchor, serves the brokers until the end and is part of the first quorum:
 *
 * <ol>
 * <li>All other new servers stop. The brokers use the anchor.
 * <li>Some of them start with the new configuration: one fewer than a majority, so that they cannot elect a leader
 * without the anchor.
 * <li>The anchor catches up, stops, and starts with the new configuration. Only this restart leaves the brokers without
 * ZooKeeper.
 * <li>Once there is a leader, the remaining servers start.
 * </ol>
 *
 * @param members the new servers, with the anchor first
 * @param restartedIds the ids of the servers whose start with the new configuration has been requested
 */
record EnsembleFork(List<ForkServer> members, Set<Integer> restartedIds) {

    EnsembleFork {
        members = List.copyOf(members);
        restartedIds = Set.copyOf(restartedIds);
    }

    /**
     * The states of a new ZooKeeper server while it changes from an observer of the old ensemble to a member of a
     * separate ensemble.
     */
    enum ForkState {
        STOPPED,
        /** The server is an observer of the old ensemble and is connected to its leader. */
        OBSERVES,
        /** The server is the leader or a follower of the new ensemble. */
        VOTES,
        /** The server runs but does not serve requests. */
        LOOKS,
        /** The server serves requests, but runs standalone or in an ensemble whose members are not the new servers. */
        MISCONFIGURED,
        /** The anchor was deleted with its data, and no ensemble has filled it again. */
        EMPTY
    }

    /** A new server and its current state. */
    record ForkServer(
            PlannedServer server, @JsonProperty("running") ForkState state) {
        boolean hasState(ForkState expected) {
            return state == expected;
        }
    }

    /** The next action to take in splitting the new ZooKeeper servers off into a separate ensemble. */
    sealed interface ForkAction {
        /** Stops a new ZooKeeper server, so that it can later start with the configuration of the separate ensemble. */
        record Stop(PlannedServer server) implements ForkAction {}

        /**
         * Lets the anchor catch up with the old ensemble and then stops it. The anchor is the last new server that
         * still serves the brokers. It must be started again at once, because the brokers have no ZooKeeper meanwhile.
         */
        record StopAnchor(PlannedServer server) implements ForkAction {}

        /** Starts a server with the configuration of the separate ensemble. */
        record Start(PlannedServer server) implements ForkAction {}

        /**
         * Asks the operator to correct these servers, which were started with the wrong configuration. Requesting the
         * same start again would not help.
         */
        record Correct(List<PlannedServer> servers) implements ForkAction {}

        /** Waits for these running servers to elect a leader. */
        record AwaitLeader(List<PlannedServer> servers) implements ForkAction {}

        /**
         * Takes no action, because in their current state the new servers cannot safely be split off into a separate
         * ensemble.
         */
        record Refuse(String reason) implements ForkAction {}

        record Forked() implements ForkAction {}
    }

    /**
     * Returns whether the anchor is still an observer of the old ensemble. The anchor is the new server that serves the
     * brokers while the other new servers restart. As long as it is an observer, the brokers can use ZooKeeper, so it
     * is safe to pause the separation of the ensembles.
     */
    boolean isAnchorObserving() {
        return anchor().hasState(ForkState.OBSERVES);
    }

    /** Lists the servers that are reported as stopped, and would start as observers of the old ensemble. */
    List<PlannedServer> listStoppedObservers() {
        return selectServers(member -> member.hasState(ForkState.STOPPED) && !isRestarted(member));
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

    /**
     * Decides the next action once the new ensemble has a leader, which normally is to start one of the remaining
     * servers.
     */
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
        List<PlannedServer> stopped =
                selectServers(member -> member.hasState(ForkState.STOPPED) || member.hasState(ForkState.EMPTY));
        return stopped.isEmpty() ? awaitLeader() : new ForkAction.Start(stopped.get(0));
    }

    /**
     * Decides the next action while the new ensemble has no leader. First all new servers stop except one, the anchor,
     * which keeps serving the brokers. Then servers start with the new configuration until they are one short of a
     * majority. Finally the anchor restarts with that configuration and completes the quorum.
     */
    private ForkAction formFirstQuorum() {
        ForkServer anchor = anchor();
        if (anchor.hasState(ForkState.EMPTY)) {
            return new ForkAction.Refuse(anchor.server().node()
                    + " has lost its data, and the other new servers may lack the latest writes. Create it again with its"
                    + " first zoo.cfg, so that it observes the source's ensemble. Use the new file only if their logs show"
                    + " that the new servers have had a leader. The fork then continues");
        }
        List<PlannedServer> notYetStopped = selectServers(
                member -> !member.equals(anchor) && !member.hasState(ForkState.STOPPED) && !isRestarted(member));
        if (!notYetStopped.isEmpty()) {
            // The anchor is the new server that serves the brokers while the other new servers stop, so it must have
            // the latest data. An anchor that still observes the old ensemble has that data. So does a restarted
            // anchor, because it caught up before its restart.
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

    ForkServer anchor() {
        return members.get(0);
    }

    private boolean isRestarted(ForkServer member) {
        return restartedIds.contains(member.server().id());
    }

    private List<PlannedServer> selectServers(Predicate<ForkServer> condition) {
        return members.stream().filter(condition).map(ForkServer::server).toList();
    }
}

package io.convoy.kafka.zookeeper;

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
record EnsembleFork(List<Member> members, Set<Integer> restarted) {

    EnsembleFork {
        members = List.copyOf(members);
        restarted = Set.copyOf(restarted);
    }

    /** The states of a new server during the fork. */
    enum Running {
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
    record Member(PlannedServer server, Running running) {
        boolean is(Running wished) {
            return running == wished;
        }
    }

    /** The next action of the fork. */
    sealed interface Next {
        /** Stop a server that is not needed for now. */
        record Stop(PlannedServer server) implements Next {}

        /** Let the anchor catch up, then stop it. It must be started again at once. */
        record StopAnchor(PlannedServer server) implements Next {}

        /** Start a server with its new configuration. */
        record Start(PlannedServer server) implements Next {}

        /** These servers were started with the wrong configuration. Ordering the same start again would not help. */
        record Correct(List<PlannedServer> servers) implements Next {}

        /** These servers run and have no leader yet. */
        record AwaitLeader(List<PlannedServer> servers) implements Next {}

        /** The fork cannot continue safely in the current state. */
        record Refuse(String reason) implements Next {}

        record Forked() implements Next {}
    }

    /**
     * Returns whether the anchor still observes the old ensemble. While it does, the brokers have a server and the fork
     * can wait for its preconditions.
     */
    boolean canStillWait() {
        return anchor().is(Running.OBSERVES);
    }

    Next next() {
        List<PlannedServer> wrong = select(
                member -> member.is(Running.MISCONFIGURED) || (member.is(Running.OBSERVES) && isRestarted(member)));
        if (!wrong.isEmpty()) {
            return new Next.Correct(wrong);
        }
        if (members.stream().allMatch(member -> member.is(Running.VOTES))) {
            return new Next.Forked();
        }
        return members.stream().anyMatch(member -> member.is(Running.VOTES)) ? completeEnsemble() : formFirstQuorum();
    }

    private Next completeEnsemble() {
        if (anchor().is(Running.OBSERVES)) {
            return new Next.Refuse(
                    "New servers have elected a leader while "
                            + anchor().server().node()
                            + " still serves the brokers, so they lack its latest writes. Keep it running. Stop the other new"
                            + " servers and delete the directory version-2 in their dataDir and dataLogDir; the fork then continues");
        }
        List<PlannedServer> observers = select(member -> member.is(Running.OBSERVES));
        if (!observers.isEmpty()) {
            return new Next.Correct(observers);
        }
        List<PlannedServer> stopped = select(member -> member.is(Running.STOPPED));
        return stopped.isEmpty() ? awaitLeader() : new Next.Start(stopped.get(0));
    }

    private Next formFirstQuorum() {
        Member anchor = anchor();
        List<PlannedServer> old =
                select(member -> !member.equals(anchor) && !member.is(Running.STOPPED) && !isRestarted(member));
        if (!old.isEmpty()) {
            // A restarted anchor had already caught up before it was stopped.
            return anchor.is(Running.OBSERVES) || isRestarted(anchor)
                    ? new Next.Stop(old.get(old.size() - 1))
                    : new Next.Refuse("Server " + anchor.server().endpoint()
                            + ", which must have the latest data, does not observe the source's ensemble while other"
                            + " servers still run: start or repair it. The fork waits");
        }
        if (anchor.is(Running.STOPPED)) {
            return new Next.Start(anchor.server());
        }
        int running = select(member -> !member.is(Running.STOPPED)).size();
        if (running <= members.size() / 2) {
            return new Next.Start(select(member -> member.is(Running.STOPPED)).get(0));
        }
        if (isRestarted(anchor)) {
            return awaitLeader();
        }
        return anchor.is(Running.OBSERVES) ? new Next.StopAnchor(anchor.server()) : new Next.Stop(anchor.server());
    }

    private Next awaitLeader() {
        return new Next.AwaitLeader(select(member -> member.is(Running.LOOKS)));
    }

    private Member anchor() {
        return members.get(0);
    }

    private boolean isRestarted(Member member) {
        return restarted.contains(member.server().id());
    }

    private List<PlannedServer> select(Predicate<Member> condition) {
        return members.stream().filter(condition).map(Member::server).toList();
    }
}

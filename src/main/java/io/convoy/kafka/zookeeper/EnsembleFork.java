package io.convoy.kafka.zookeeper;

import io.convoy.plan.model.PlannedServer;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides the next action that turns observers into an ensemble of their own. Pure.
 *
 * <p>A write that a broker saw acknowledged may have reached one observer and not yet another. So one server, the anchor, serves the
 * brokers to the end and is part of the first quorum:
 *
 * <ol>
 *   <li>All other servers stop. The brokers use the anchor.
 *   <li>One server less than a majority starts with the new configuration. These cannot elect a leader without the anchor.
 *   <li>The anchor catches up, stops and starts with the new configuration. Only this restart leaves the brokers without ZooKeeper.
 *   <li>Once there is a leader, the remaining servers start.
 * </ol>
 *
 * @param members the anchor first
 * @param restarted ids of the servers whose start with the new configuration has been ordered
 */
record EnsembleFork(List<Member> members, Set<Integer> restarted) {

    EnsembleFork {
        members = List.copyOf(members);
        restarted = Set.copyOf(restarted);
    }

    /** How a server runs. */
    enum Running {
        STOPPED,
        /** It is an observer of the old ensemble, in touch with its leader. */
        OBSERVES,
        /** It leads or follows in the new ensemble. */
        VOTES,
        /** It runs and serves no requests. */
        LOOKS,
        /** It serves requests standalone, or by a configuration with other members than the new servers. */
        MISCONFIGURED
    }

    /** A server and how it runs. */
    record Member(PlannedServer server, Running running) {
        boolean is(Running wished) {
            return running == wished;
        }
    }

    /** What is to be done now. */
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

        /** It cannot be done safely as things are. */
        record Refuse(String reason) implements Next {}

        record Forked() implements Next {}
    }

    /** Whether preconditions can still be checked: as long as the anchor observes, the brokers have a server. */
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
            // An anchor that was restarted had caught up before.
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

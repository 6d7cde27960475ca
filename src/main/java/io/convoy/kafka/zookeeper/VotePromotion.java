package io.convoy.kafka.zookeeper;

import io.convoy.kafka.model.EnsembleConfig;
import io.convoy.kafka.model.ServerState.Condition;
import io.convoy.plan.model.PlannedServer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides the next reconfiguration that transfers a ZooKeeper ensemble's votes to new servers, one vote at a time.
 *
 * <ol>
 * <li>The new servers get their votes.
 * <li>The old servers lose theirs: those that are down first, and the leader last.
 * </ol>
 *
 * <p>The next change waits until every responding server has adopted the previous one, which requires {@code
 * reconfigEnabled=true}. So two configurations in use differ by one step and always share a majority. A change also
 * requires that a majority of the resulting voters is up. The decision depends only on what the servers report, so
 * after a lost response the next poll sees whether the change was applied.
 *
 * @param newServers the servers that are to get a vote
 * @param serverEntries their reconfiguration entries, keyed by {@code server.N}
 * @param oldServers the servers that are to lose their vote
 */
record VotePromotion(List<Member> coming, Map<String, String> lines, List<Member> leaving) {

    VotePromotion {
        coming = List.copyOf(coming);
        lines = Map.copyOf(lines);
        leaving = List.copyOf(leaving);
    }

    /** A server with its observed mode and the configuration with which it runs. */
    record Member(PlannedServer server, Condition condition, EnsembleConfig config) {

        int id() {
            return server.id();
        }

        boolean isIn(Set<Integer> ids) {
            return ids.contains(id());
        }

        boolean serves() {
            return switch (condition) {
                case LEADER, FOLLOWER, OBSERVER -> true;
                case SILENT, LOOKING, STANDALONE -> false;
            };
        }

        boolean leads() {
            return condition == Condition.LEADER;
        }
    }

    /** The next action of the transfer. */
    sealed interface Next {

        /**
         * Reconfigure the ensemble, provided that its configuration still has this version.
         *
         * @param joining the {@code server.N} entry of the server to add
         * @param leaving the id of the server to remove
         */
        record Change(long version, Optional<String> joining, Optional<Integer> leaving) implements Next {}

        record Wait(String reason) implements Next {}

        /** The transfer cannot continue safely in the current state. */
        record Refuse(String reason) implements Next {}

        record Promoted() implements Next {}
    }

    Next next() {
        return all().stream()
                .filter(Member::leads)
                .max(Comparator.comparing(member -> member.config().version()))
                .map(this::next)
                .orElseGet(() -> new Next.Wait("The ensemble has no leader at the moment"));
    }

    private Next next(Member leader) {
        EnsembleConfig now = leader.config();
        return obstacle(leader, now).or(() -> delay(now)).orElseGet(() -> change(now));
    }

    private Optional<Next> obstacle(Member leader, EnsembleConfig now) {
        if (now.version() < 0) {
            return Optional.of(new Next.Refuse("Server " + leader.server().endpoint()
                    + ", the leader, does not answer the command conf: allow it in 4lw.commands.whitelist"));
        }
        Set<Integer> strangers = new TreeSet<>(now.servers().keySet());
        all().forEach(member -> strangers.remove(member.id()));
        return strangers.isEmpty()
                ? Optional.empty()
                : Optional.of(new Next.Refuse("Servers " + strangers
                        + " are in the ensemble but not in the plan: remove them from the ensemble, or"
                        + " plan again"));
    }

    private Optional<Next> delay(EnsembleConfig now) {
        Optional<Next> absent = coming.stream()
                .filter(member -> !member.serves())
                .findFirst()
                .map(member -> new Next.Wait("Server " + member.server().endpoint() + ", a new voter, is "
                        + member.condition() + ": votes change only when it serves requests"));
        return absent.or(() -> all().stream()
                .filter(member ->
                        coming.contains(member) || member.isIn(now.servers().keySet()))
                .filter(member -> member.serves() && member.config().version() != now.version())
                .findFirst()
                .map(member -> new Next.Wait("Server " + member.server().endpoint()
                        + " has not taken over the ensemble's configuration yet. If this lasts, check that its"
                        + " reconfigEnabled is true and that it answers the command conf")));
    }

    private Next change(EnsembleConfig now) {
        Optional<Member> voteless =
                coming.stream().filter(member -> !member.isIn(now.voters())).findFirst();
        if (voteless.isPresent()) {
            return admit(voteless.get(), now);
        }
        return leaving.stream()
                .filter(member -> member.isIn(now.servers().keySet()))
                .min(Comparator.comparing(Member::leads).thenComparing(Member::serves))
                .map(member -> dismiss(member, now))
                .orElseGet(Next.Promoted::new);
    }

    private Next admit(Member member, EnsembleConfig now) {
        Set<Integer> voters = now.voters();
        voters.add(member.id());
        String key = "server." + member.id();
        return ifMostAreUp(
                voters, new Next.Change(now.version(), Optional.of(key + "=" + lines.get(key)), Optional.empty()));
    }

    private Next dismiss(Member member, EnsembleConfig now) {
        Set<Integer> voters = now.voters();
        voters.remove(member.id());
        return ifMostAreUp(voters, new Next.Change(now.version(), Optional.empty(), Optional.of(member.id())));
    }

    private Next ifMostAreUp(Set<Integer> voters, Next.Change change) {
        long up = all().stream()
                .filter(member -> member.serves() && member.isIn(voters))
                .count();
        return 2 * up > voters.size()
                ? change
                : new Next.Refuse("Of the servers " + voters + ", the next voters, only " + up
                        + " are up, which is no majority: start the others again");
    }

    private List<Member> all() {
        return Stream.concat(coming.stream(), leaving.stream()).toList();
    }
}

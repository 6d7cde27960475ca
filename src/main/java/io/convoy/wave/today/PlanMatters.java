package io.convoy.wave.today;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Member;
import io.convoy.wave.today.Matter.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates the action items for missing and unapproved plans. They are grouped by wave, because operators review a
 * wave's plans together.
 */
final class PlanMatters {

    private final Set<ClusterName> planned;
    private final Followers followers;

    PlanMatters(Set<ClusterName> planned, Followers followers) {
        this.planned = planned;
        this.followers = followers;
    }

    Stream<Matter> of(Roster roster, Situation situation) {
        Map<String, List<Member>> byWave = roster.members().stream()
                .filter(member -> situation.of(member).phase() == Phase.NOT_STARTED)
                .filter(member -> situation.of(member).obstacle().isPresent())
                .filter(member -> member.subject().isImported())
                .collect(groupingBy(member -> member.wave().name(), LinkedHashMap::new, toList()));
        return byWave.entrySet().stream().flatMap(wave -> ofWave(wave.getKey(), wave.getValue()));
    }

    private Stream<Matter> ofWave(String wave, List<Member> members) {
        List<Member> toReview = members.stream()
                .filter(member -> planned.contains(member.cluster()))
                .toList();
        List<Member> toPlan = members.stream()
                .filter(member -> !planned.contains(member.cluster()))
                .toList();
        return Stream.of(
                        matter(Kind.REVIEW, "Review the plan", "It is not approved yet", "review", wave, toReview),
                        matter(Kind.PLAN, "Make a plan", "There is none yet", "plan", wave, toPlan))
                .flatMap(Optional::stream);
    }

    private Optional<Matter> matter(
            Kind kind, String act, String why, String command, String wave, List<Member> members) {
        if (members.isEmpty()) {
            return Optional.empty();
        }
        ClusterName first = members.get(0).cluster();
        String whose =
                members.size() == 1 ? " of " + first : " of each of " + members.size() + " clusters in wave " + wave;
        return Optional.of(new Matter(
                kind,
                members.stream().map(Member::cluster).toList(),
                Optional.of(wave),
                Optional.empty(),
                act + (kind == Kind.PLAN ? whose.replaceFirst("of", "for") : whose),
                why,
                "./convoy " + command + " " + first,
                Optional.empty(),
                followers.by(members)));
    }
}

package io.convoy.wave.today;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.program.decide.Decision.Withheld;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.Roster;
import io.convoy.program.decide.Situation;
import io.convoy.program.model.Member;
import io.convoy.program.model.Wave;
import io.convoy.wave.today.Matter.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the action items for clusters that cannot start until an operator changes a hold, a wave or the program.
 * Clusters with the same withhold reason share one item.
 */
final class ProgramMatters {

    /**
     * The templates by kind of withhold reason, or by wave state. Reasons that end by themselves or are reported
     * elsewhere are not listed.
     */
    private static final Map<String, Ask> ASKS = Map.of(
            "HELD", new Ask(Kind.HOLD, "Release the hold, or give it an end", "get holds"),
            "JOINED_LATER", new Ask(Kind.WAVE, "Start wave %s again", "wave start %s"),
            "PLANNED", new Ask(Kind.WAVE, "Start wave %s", "wave start %s"),
            "PAUSED", new Ask(Kind.WAVE, "Resume wave %s", "wave resume %s"),
            "TOO_MANY_FAILURES", new Ask(Kind.WAVE, "Check what has failed in wave %s", "status"),
            "CLOSED", new Ask(Kind.PROGRAM, "Add a longer window to the program", "program"),
            "OVER_LIMIT", new Ask(Kind.PROGRAM, "Raise a limit of the program", "program"));

    private record Ask(Kind kind, String act, String command) {}

    private final Roster roster;
    private final Situation situation;
    private final Followers followers;

    ProgramMatters(Roster roster, Situation situation, Followers followers) {
        this.roster = roster;
        this.situation = situation;
        this.followers = followers;
    }

    Stream<Matter> of(List<Withheld> decisions) {
        Map<String, List<Withheld>> byReason = decisions.stream()
                .filter(decision -> decision.keeper().release().isEmpty())
                .filter(decision -> ask(decision).isPresent())
                .filter(decision -> isItsTurn(decision.member().wave()))
                .collect(groupingBy(decision -> decision.keeper().words(), LinkedHashMap::new, toList()));
        return byReason.values().stream().flatMap(kept -> ask(kept.get(0)).map(ask -> matter(ask, kept)).stream());
    }

    private Optional<Ask> ask(Withheld decision) {
        String kind = decision.keeper().kind();
        String key = kind.equals("WAVE_STANDS")
                ? situation.wave(decision.member().wave().name()).state().name()
                : kind;
        return Optional.ofNullable(ASKS.get(key));
    }

    /**
     * Returns whether the wave's predecessors have ended. The operator is not asked to start a wave that would only
     * wait.
     */
    private boolean isItsTurn(Wave wave) {
        return wave.after().isEmpty()
                || roster.members().stream()
                        .filter(member -> wave.after().contains(member.wave().name()))
                        .map(member -> situation.of(member).phase())
                        .noneMatch(phase -> phase == Phase.NOT_STARTED || phase == Phase.MOVING);
    }

    private Matter matter(Ask ask, List<Withheld> kept) {
        Withheld first = kept.get(0);
        String wave = first.member().wave().name();
        List<Member> members = kept.stream().map(Withheld::member).toList();
        return new Matter(
                ask.kind(),
                members.stream().map(Member::cluster).toList(),
                Optional.of(wave).filter(name -> ask.kind() == Kind.WAVE),
                Optional.empty(),
                ask.act().replace("%s", wave),
                first.keeper().words(),
                "./convoy " + ask.command().replace("%s", wave),
                Optional.empty(),
                followers.by(members));
    }
}

package io.convoy.wave.today;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.program.decide.AdmissionDecision.Withheld;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.model.ProgramMember;
import io.convoy.program.model.Wave;
import io.convoy.wave.today.ActionItem.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the action items for clusters that cannot start until an operator releases a hold, starts or resumes a wave,
 * or changes the migration schedule. Clusters that wait for the same reason share one item.
 */
final class ProgramActionItems {

    /**
     * The templates of the tasks that are shown to operators for waiting clusters. The key is the kind of reason for
     * waiting, or the wave's state if the wave is not running. A reason has no template if it ends by itself or if
     * another class reports it.
     */
    private static final Map<String, ItemTemplate> TEMPLATES = Map.of(
            "HELD", new ItemTemplate(Kind.HOLD, "Release the hold, or give it an end", "get holds"),
            "JOINED_LATER", new ItemTemplate(Kind.WAVE, "Start wave %s again", "wave start %s"),
            "PLANNED", new ItemTemplate(Kind.WAVE, "Start wave %s", "wave start %s"),
            "PAUSED", new ItemTemplate(Kind.WAVE, "Resume wave %s", "wave resume %s"),
            "TOO_MANY_FAILURES", new ItemTemplate(Kind.WAVE, "Check what has failed in wave %s", "status"),
            "CLOSED", new ItemTemplate(Kind.PROGRAM, "Add a longer window to the program", "program"),
            "OVER_LIMIT", new ItemTemplate(Kind.PROGRAM, "Raise a limit of the program", "program"));

    /**
     * The texts of one kind of action item, in which {@code %s} stands for the wave's name.
     *
     * @param command the arguments of the suggested {@code ./convoy} command
     */
    private record ItemTemplate(Kind kind, String action, String command) {}

    private final ProgramRoster roster;
    private final ProgramSituation situation;
    private final ClusterDependencyGraph dependencyGraph;

    ProgramActionItems(ProgramRoster roster, ProgramSituation situation, ClusterDependencyGraph dependencyGraph) {
        this.roster = roster;
        this.situation = situation;
        this.dependencyGraph = dependencyGraph;
    }

    Stream<ActionItem> listItems(List<Withheld> decisions) {
        Map<String, List<Withheld>> byReason = decisions.stream()
                .filter(decision -> decision.reason().releaseTime().isEmpty())
                .filter(decision -> findTemplate(decision).isPresent())
                .filter(decision -> havePrecedingWavesEnded(decision.member().wave()))
                .collect(groupingBy(decision -> decision.reason().description(), LinkedHashMap::new, toList()));
        return byReason.values().stream()
                .flatMap(withheldClusters ->
                        findTemplate(withheldClusters.get(0))
                                .map(template -> createItem(template, withheldClusters))
                                .stream());
    }

    /**
     * Finds the template for a waiting (withheld) cluster. The reason {@code WAVE_STANDS} means that its wave is not
     * started, so the wave's state selects the template. {@code CLOSED} means that no maintenance window is open long
     * enough.
     */
    private Optional<ItemTemplate> findTemplate(Withheld decision) {
        String kind = decision.reason().kind();
        String key = kind.equals("WAVE_STANDS")
                ? situation
                        .waveStatusOf(decision.member().wave().name())
                        .state()
                        .name()
                : kind;
        return Optional.ofNullable(TEMPLATES.get(key));
    }

    /**
     * Returns whether all waves that precede this one have ended. Until then, no action item is created for its
     * clusters, because they would have to wait anyway.
     */
    private boolean havePrecedingWavesEnded(Wave wave) {
        return wave.after().isEmpty()
                || roster.members().stream()
                        .filter(member -> wave.after().contains(member.wave().name()))
                        .map(member -> situation.progressOf(member).phase())
                        .noneMatch(phase -> phase == Phase.NOT_STARTED || phase == Phase.MOVING);
    }

    private ActionItem createItem(ItemTemplate template, List<Withheld> withheldClusters) {
        Withheld first = withheldClusters.get(0);
        String wave = first.member().wave().name();
        List<ProgramMember> members =
                withheldClusters.stream().map(Withheld::member).toList();
        return new ActionItem(
                template.kind(),
                members.stream().map(ProgramMember::cluster).toList(),
                Optional.of(wave).filter(name -> template.kind() == Kind.WAVE),
                Optional.empty(),
                template.action().replace("%s", wave),
                first.reason().description(),
                "./convoy " + template.command().replace("%s", wave),
                Optional.empty(),
                dependencyGraph.computeBlockedWork(members));
    }
}

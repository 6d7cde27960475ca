package io.convoy.wave.today;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.convoy.base.ClusterName;
import io.convoy.program.decide.Phase;
import io.convoy.program.decide.ProgramRoster;
import io.convoy.program.decide.ProgramSituation;
import io.convoy.program.model.ProgramMember;
import io.convoy.wave.today.ActionItem.Kind;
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
final class PlanActionItems {

    private final Set<ClusterName> plannedClusters;
    private final ClusterDependencyGraph dependencyGraph;

    PlanActionItems(Set<ClusterName> plannedClusters, ClusterDependencyGraph dependencyGraph) {
        this.plannedClusters = plannedClusters;
        this.dependencyGraph = dependencyGraph;
    }

    Stream<ActionItem> listItems(ProgramRoster roster, ProgramSituation situation) {
        Map<String, List<ProgramMember>> byWave = roster.members().stream()
                .filter(member -> situation.progressOf(member).phase() == Phase.NOT_STARTED)
                .filter(member -> situation.progressOf(member).planProblem().isPresent())
                .filter(member -> member.subject().isImported())
                .collect(groupingBy(member -> member.wave().name(), LinkedHashMap::new, toList()));
        return byWave.entrySet().stream().flatMap(wave -> itemsForWave(wave.getKey(), wave.getValue()));
    }

    private Stream<ActionItem> itemsForWave(String wave, List<ProgramMember> members) {
        List<ProgramMember> toReview = members.stream()
                .filter(member -> plannedClusters.contains(member.cluster()))
                .toList();
        List<ProgramMember> toPlan = members.stream()
                .filter(member -> !plannedClusters.contains(member.cluster()))
                .toList();
        return Stream.of(
                        createItem(Kind.REVIEW, "Review the plan", "It is not approved yet", "review", wave, toReview),
                        createItem(Kind.PLAN, "Make a plan", "There is none yet", "plan", wave, toPlan))
                .flatMap(Optional::stream);
    }

    private Optional<ActionItem> createItem(
            Kind kind, String action, String reason, String command, String wave, List<ProgramMember> members) {
        if (members.isEmpty()) {
            return Optional.empty();
        }
        ClusterName firstCluster = members.get(0).cluster();
        String subjectSuffix = members.size() == 1
                ? " of " + firstCluster
                : " of each of " + members.size() + " clusters in wave " + wave;
        return Optional.of(new ActionItem(
                kind,
                members.stream().map(ProgramMember::cluster).toList(),
                Optional.of(wave),
                Optional.empty(),
                action + (kind == Kind.PLAN ? subjectSuffix.replaceFirst("of", "for") : subjectSuffix),
                reason,
                "./convoy " + command + " " + firstCluster,
                Optional.empty(),
                dependencyGraph.computeBlockedWork(members)));
    }
}

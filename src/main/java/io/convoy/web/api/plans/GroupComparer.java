package io.convoy.web.api.plans;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.DurationText;
import io.convoy.migration.plan.compare.ChangeTopic;
import io.convoy.migration.plan.compare.PlanChange;
import io.convoy.migration.plan.compare.PlanChange.Section;
import io.convoy.migration.plan.compare.PlanProfile;
import io.convoy.migration.plan.document.PlanBrief;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Finding;
import io.convoy.migration.plan.model.Overview;
import io.convoy.migration.plan.model.PlanPhases;
import io.convoy.web.api.plans.ReviewGroupDetail.CommonPlanPart;
import io.convoy.web.api.plans.ReviewGroupDetail.GroupRisk;
import io.convoy.web.api.plans.ReviewGroupDetail.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Separates what the plans of a group have in common from what each has of its own. */
final class GroupComparer {

    /** A plan with the size of its cluster. */
    record SizedPlan(ReviewItem review, PlanProfile profile, int nodes, Optional<Long> dataBytes) {
        Duration expected() {
            return review.plan().orElseThrow().expected();
        }

        GroupOutliers.Profile toFigures() {
            return new GroupOutliers.Profile(nodes, dataBytes, expected(), profile.listWarningSubjects());
        }
    }

    private final SizedPlan reference;
    private final List<SizedPlan> plans;
    private final GroupOutliers outliers;
    private final Map<String, List<SizedPlan>> plansByRisk = new LinkedHashMap<>();

    GroupComparer(SizedPlan reference, List<SizedPlan> plans) {
        this.reference = reference;
        this.plans = plans;
        outliers = new GroupOutliers(
                plans.stream().map(SizedPlan::toFigures).toList(),
                reference.profile().listWarningSubjects());
        for (SizedPlan plan : plans) {
            plan.profile().risks().keySet().forEach(risk -> plansByRisk
                    .computeIfAbsent(risk, key -> new ArrayList<>())
                    .add(plan));
        }
    }

    ReviewGroupDetail compare(ReviewGroup group, ChangePlan referencePlan) {
        Map<ClusterName, List<PlanChange>> changesByCluster = new LinkedHashMap<>();
        List<Member> members = new ArrayList<>();
        for (SizedPlan plan : plans) {
            List<PlanChange> changes = listChanges(plan);
            changesByCluster.put(new ClusterName(plan.review().cluster()), changes);
            members.add(toMember(plan, changes));
        }
        return new ReviewGroupDetail(
                group,
                reference.review(),
                members,
                ChangeTopic.collect(changesByCluster),
                describeCommonPlan(referencePlan),
                plansByRisk.entrySet().stream()
                        .map(risk -> toRisk(risk.getKey(), risk.getValue()))
                        .toList());
    }

    private static List<CommonPlanPart> describeCommonPlan(ChangePlan plan) {
        List<CommonPlanPart> parts = new ArrayList<>();
        PlanBrief.withoutRisks(plan)
                .forEach(answer -> parts.add(new CommonPlanPart(answer.question(), answer.lines())));
        parts.add(new CommonPlanPart(
                "Steps",
                PlanPhases.of(plan).all().stream()
                        .map(GroupComparer::describePhase)
                        .toList()));
        return parts;
    }

    private static String describePhase(PlanPhases.Phase phase) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        phase.steps().forEach(step -> counts.merge(step.apply().shownTag(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(kind -> (kind.getValue() == 1 ? "" : kind.getValue() + " ") + kind.getKey())
                .collect(Collectors.joining(", ", phase.heading() + ": ", ""));
    }

    private GroupRisk toRisk(String key, List<SizedPlan> affected) {
        boolean isShared = affected.size() == plans.size();
        // A shared risk is read with the common plan, so it names the same datacenters.
        SizedPlan source = isShared && reference.profile().risks().containsKey(key) ? reference : affected.get(0);
        Finding finding = Objects.requireNonNull(source.profile().risks().get(key));
        return new GroupRisk(
                finding.subject(),
                finding.message(),
                finding.remedy(),
                finding.severity() == Finding.Severity.BLOCKER,
                isShared,
                affected.stream().map(plan -> plan.review().cluster()).toList());
    }

    private Member toMember(SizedPlan plan, List<PlanChange> changes) {
        List<String> ownSteps = changes.stream()
                .filter(change -> change.section() == Section.STEPS || change.section() == Section.ACTIONS)
                .map(PlanChange::text)
                .toList();
        List<String> ownRisks = plan.profile().risks().entrySet().stream()
                .filter(risk ->
                        plansByRisk.getOrDefault(risk.getKey(), List.of()).size() < plans.size())
                .map(risk -> risk.getValue().subject())
                .distinct()
                .toList();
        return new Member(
                plan.review(),
                compareNames(plan),
                changes.size(),
                plan.nodes(),
                plan.dataBytes(),
                outliers.listReasons(plan.toFigures()),
                plan.profile().describeTarget(),
                ownSteps,
                ownRisks);
    }

    private List<String> compareNames(SizedPlan plan) {
        return Stream.concat(
                        describeDifference(plan, sized -> sized.review().cluster()),
                        describeDifference(plan, sized -> sized.profile().newSites().stream()
                                .map(Overview.Site::name)
                                .collect(Collectors.joining(", "))))
                .toList();
    }

    private List<PlanChange> listChanges(SizedPlan plan) {
        return Stream.of(
                        describeFurtherRisks(plan, reference)
                                .map(text -> new PlanChange(Section.FINDINGS, "Added", text)),
                        describeFurtherRisks(reference, plan)
                                .map(text -> new PlanChange(Section.FINDINGS, "Removed", text)),
                        plan.profile().compareSteps(reference.profile()).stream()
                                .map(text -> new PlanChange(Section.STEPS, "Steps", text)),
                        plan.profile().compareOptions(reference.profile()).stream()
                                .map(text -> new PlanChange(Section.ACTIONS, "Options", text)),
                        describeDifference(plan, sized -> sized.profile().describeTarget())
                                .map(text -> new PlanChange(Section.TOPOLOGY, "Datacenters after", text)),
                        describeDifference(plan, sized -> DurationText.format(sized.expected()))
                                .map(text -> new PlanChange(Section.DURATIONS, "Plan", text)))
                .flatMap(Function.identity())
                .toList();
    }

    private static Stream<String> describeFurtherRisks(SizedPlan plan, SizedPlan other) {
        return plan.profile().risks().entrySet().stream()
                .filter(risk -> !other.profile().risks().containsKey(risk.getKey()))
                .map(risk -> risk.getValue().subject() + ": " + risk.getValue().message());
    }

    private Stream<String> describeDifference(SizedPlan plan, Function<SizedPlan, String> property) {
        String own = property.apply(plan);
        String common = property.apply(reference);
        return own.equals(common) ? Stream.empty() : Stream.of(own + " instead of " + common);
    }
}

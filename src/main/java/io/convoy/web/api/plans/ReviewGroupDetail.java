package io.convoy.web.api.plans;

import io.convoy.migration.plan.compare.ChangeTopic;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A group of similar plans: what they have in common, and what each has of its own.
 *
 * @param members the plans that await approval, which may include the reference
 * @param differences the members' differences from the reference, by topic
 * @param commonPlan the summary and the steps of the reference's plan
 * @param risks each of the members' risks once
 */
public record ReviewGroupDetail(
        ReviewGroup group,
        ReviewItem reference,
        List<Member> members,
        List<ChangeTopic> differences,
        List<CommonPlanPart> commonPlan,
        List<GroupRisk> risks) {

    public ReviewGroupDetail {
        // A server of an older release does not send them.
        commonPlan = Objects.requireNonNullElse(commonPlan, List.of());
        risks = Objects.requireNonNullElse(risks, List.of());
    }

    public record CommonPlanPart(String heading, List<String> lines) {}

    /**
     * A risk or a blocker, in the words of one plan that has it.
     *
     * @param shared whether all members have it
     */
    public record GroupRisk(
            String subject, String message, String remedy, boolean blocker, boolean shared, List<String> clusters) {}

    /**
     * One plan of the group.
     *
     * @param names the names of the cluster and its new datacenters, where the reference has others
     * @param differences the number of differences from the reference plan, apart from names
     * @param outliers why the plan should be read separately; usually empty
     * @param target the new machines and their region
     * @param ownSteps the numbers of steps and the target's options in which it differs from the reference
     * @param ownRisks the subjects of its risks that are not shared
     */
    public record Member(
            ReviewItem review,
            List<String> names,
            int differences,
            int nodes,
            Optional<Long> dataBytes,
            List<String> outliers,
            String target,
            List<String> ownSteps,
            List<String> ownRisks) {

        public Member {
            // A server of an older release does not send them.
            outliers = Objects.requireNonNullElse(outliers, List.of());
            target = Objects.requireNonNullElse(target, "");
            ownSteps = Objects.requireNonNullElse(ownSteps, List.of());
            ownRisks = Objects.requireNonNullElse(ownRisks, List.of());
        }
    }

    /** Returns the outliers first, and larger clusters before smaller ones. */
    public List<Member> sortMembers() {
        return members.stream()
                .sorted(Comparator.comparing(
                                (Member member) -> member.outliers().isEmpty())
                        .thenComparingInt(member -> -member.nodes()))
                .toList();
    }

    public List<GroupRisk> listSharedRisks() {
        return risks.stream().filter(GroupRisk::shared).toList();
    }

    public List<GroupRisk> listOwnRisks() {
        return risks.stream().filter(risk -> !risk.shared()).toList();
    }
}

package io.convoy.web.api.plans;

import io.convoy.migration.plan.compare.ChangeTopic;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A group of similar plans, with all their differences from the reference, the one plan that the reviewer reads in
 * full.
 *
 * @param members the plans that await approval, which may include the reference
 */
public record ReviewGroupDetail(
        ReviewGroup group, ReviewItem reference, List<Member> members, List<ChangeTopic> differences) {

    /**
     * One plan of the group.
     *
     * @param names the names and addresses that this plan uses in place of those in the reference plan
     * @param differences the number of differences from the reference plan, apart from those names
     * @param outliers why the plan should be read separately; usually empty
     */
    public record Member(
            ReviewItem review,
            List<String> names,
            int differences,
            int nodes,
            Optional<Long> dataBytes,
            List<String> outliers) {

        public Member {
            // A server of an older release does not send them.
            outliers = Objects.requireNonNullElse(outliers, List.of());
        }
    }
}

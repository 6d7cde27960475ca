package io.convoy.api.plans;

import io.convoy.plan.compare.ChangeTopic;
import java.util.List;

/**
 * A group of alike plans with everything in which they differ from the reference.
 *
 * @param members the plans that need action, which may include the reference
 */
public record ReviewGroupDetail(
        ReviewGroup group, ReviewItem reference, List<Member> members, List<ChangeTopic> differences) {

    /**
     * One plan of the group.
     *
     * @param names the names of the cluster and its datacenters that replace those of the reference throughout
     * @param differences the number of its other differences
     */
    public record Member(ReviewItem review, List<String> names, int differences) {}
}

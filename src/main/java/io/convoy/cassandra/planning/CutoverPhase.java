package io.convoy.cassandra.planning;

import io.convoy.cassandra.preflight.DatacenterMigration;
import io.convoy.cassandra.preflight.PlanningPolicy;
import io.convoy.cassandra.preflight.WorkRates;
import io.convoy.plan.model.CassandraStep.CheckConsistency;
import io.convoy.plan.model.CassandraStep.DeliverHints;
import io.convoy.plan.model.CassandraStep.ExtendRoles;
import io.convoy.plan.model.CassandraStep.RestrictRoles;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.GeneralStep.PointOfNoReturn;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the steps of the cutover: the clients move, Convoy proves that they have, and an operator finally confirms
 * the point of no return.
 */
final class CutoverPhase {

    static final String PHASE = "cutover";

    /** The time between two samples of the request counters. */
    static final Duration APART = Duration.ofSeconds(10);

    static final Duration PEOPLE = Duration.ofMinutes(15);
    static final Duration PEOPLE_AT_MOST = Duration.ofDays(7);

    private final DatacenterMigration move;
    private final PlanningPolicy policy;
    private final WorkRates pace;

    CutoverPhase(DatacenterMigration move, PlanningPolicy policy) {
        this.move = move;
        this.policy = policy;
        this.pace = policy.pace();
    }

    List<StepDraft> steps() {
        List<StepDraft> steps = new ArrayList<>(List.of(levels()));
        if (move.hasDatacenterLimits()) {
            steps.add(extendRoles());
        }
        steps.addAll(new ClientMove(move, policy).steps());
        steps.addAll(List.of(hints(), verifyAgain()));
        return steps;
    }

    private StepDraft extendRoles() {
        String target = move.targetName();
        return StepDraft.of(
                        PHASE,
                        "extend-roles-" + target,
                        "Give the roles that are limited to " + move.source() + " access to " + target,
                        new ExtendRoles(move.source(), target),
                        pace.schemaChange())
                .withReason("The nodes of " + target
                        + " refuse a role whose ACCESS TO DATACENTERS does not name them. This comes"
                        + " only now, so that these roles cannot read from a datacenter that is still empty.")
                .undoneBy(
                        new RestrictRoles(move.source(), target),
                        "The roles lose their access to " + target + " again.");
    }

    private StepDraft levels() {
        return StepDraft.of(
                        PHASE,
                        "check-consistency",
                        "Check the consistency levels that clients use",
                        new CheckConsistency(move.source(), move.hasTransactions()),
                        APART.multipliedBy(2))
                .withTimeLimit(PEOPLE_AT_MOST)
                .withReason("Clients may have changed since the plan was made. A write at QUORUM may be acknowledged by"
                        + " the old nodes and a single new one. Once the old nodes have left, a quorum"
                        + " read of the new ones may miss it.")
                .notUndone("This step changes nothing.");
    }

    private StepDraft hints() {
        String source = move.source();
        return StepDraft.of(
                        PHASE,
                        "deliver-hints-" + source,
                        "Wait until " + source + " has delivered its hints",
                        new DeliverHints(source),
                        APART.multipliedBy(4))
                .withTimeLimit(Duration.ofDays(1))
                .withReason("If a new node missed a write, an old node keeps it as a hint. The hint would be lost when the"
                        + " old node leaves.")
                .notUndone("This step changes nothing.");
    }

    private StepDraft verifyAgain() {
        String target = move.targetName();
        return StepDraft.of(
                        PHASE,
                        "verify-again-" + target,
                        "Compare " + target + " with " + move.source() + " again",
                        new VerifyDatacenter(
                                target,
                                move.source(),
                                move.comparedKeyspaces(),
                                policy.samples(move),
                                Optional.of(true)),
                        pace.secondComparison(move))
                .withTimeLimit(StepDraft.defaultLimit(pace.comparison(move)))
                .withReason("Moving the clients may have taken days. A new node that was down for longer than hints are"
                        + " kept (three hours) lacks the writes of that time, and the next steps remove the"
                        + " copies that could repair it. Counter tables are compared in full, because Cassandra keeps no hints for them. Other data is skipped if no node"
                        + " reports a lost hint since the last comparison. If a node was restarted meanwhile, everything is, because it may have"
                        + " forgotten hints: then it takes as long as the first time.")
                .notUndone("This step changes nothing.");
    }

    /**
     * Returns the step at which an operator gives up the rollback.
     *
     * @param leavingDatacenters the datacenters that will be removed; at least one
     */
    static StepDraft pointOfNoReturn(List<String> leaving) {
        String sources = String.join(" and ", leaving);
        boolean one = leaving.size() == 1;
        return StepDraft.of(
                        "point of no return",
                        "point-of-no-return",
                        "Give up the rollback to " + sources,
                        new PointOfNoReturn("From here on " + sources + " no longer "
                                + (one ? "receives writes, and its" : "receive writes, and their")
                                + " nodes leave. Going back would be a new migration."),
                        PEOPLE)
                .withReason("Up to here the run can be rolled back. The next step makes the data of " + sources
                        + " stale. Convoy first checks that the plan moves every keyspace that has replicas there.")
                .notUndone("This is the point of no return.")
                .withTimeLimit(PEOPLE_AT_MOST);
    }
}

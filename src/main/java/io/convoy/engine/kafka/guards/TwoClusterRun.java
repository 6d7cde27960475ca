package io.convoy.engine.kafka.guards;

import io.convoy.engine.kafka.config.BrokerTemplate;
import io.convoy.engine.kafka.connection.DestinationInUse;
import io.convoy.engine.kafka.connection.UnreachableKafkaException;
import io.convoy.engine.kafka.offsets.MirrorRoute;
import io.convoy.engine.kafka.twoclusters.AccessDiff;
import io.convoy.engine.kafka.twoclusters.MirrorReading;
import io.convoy.engine.kafka.twoclusters.MirrorSettings;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.GeneralStep.RetireNodes;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.PlannedStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.migration.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.migration.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.migration.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a migration between two Kafka clusters, extracted from its plan for the checks that precede
 * deletions.
 *
 * @param quiet the time without writes that must pass before a cluster is deleted
 * @param mirrorPrefix the topic prefix of MirrorMaker's copies, which may be the empty string; absent if nothing is
 *     copied because consumers read the old cluster to its end instead
 */
public record TwoClusterRun(String source, String destination, Duration quiet, Optional<String> mirrorPrefix) {

    /** Reads the parameters of a two-cluster migration from its plan; returns empty for any other kind of plan. */
    public static Optional<TwoClusterRun> of(ChangePlan plan) {
        return findFirst(plan, MakeTopics.class).flatMap(topics -> findFirst(plan, AwaitQuiet.class)
                .map(quiet -> new TwoClusterRun(
                        topics.source(),
                        topics.destination(),
                        quiet.apart(),
                        findFirst(plan, TranslateGroups.class).map(TranslateGroups::prefix))));
    }

    /**
     * Returns whether the new cluster may hold data. The run records this once it has seen the new cluster working.
     * Older Convoy releases did not record it, so the result is always true for their plans. Those plans have no {@code
     * MeasureOffsets} step.
     */
    static boolean mayDestinationHoldData(ChangePlan plan, RunNotes notes) {
        return DestinationInUse.mayBeRecordedIn(notes)
                || findFirst(plan, KafkaStep.MeasureOffsets.class).isEmpty();
    }

    boolean isMirrored() {
        return mirrorPrefix.isPresent();
    }

    MirrorRoute toMirrorRoute() {
        return new MirrorRoute(source, destination, mirrorPrefix.orElseThrow());
    }

    MirrorReading readMirror(ClusterContents sourceContents, ClusterContents destinationContents) {
        return new MirrorReading(sourceContents, destinationContents, source, mirrorPrefix.orElseThrow());
    }

    AccessDiff compareAccess(ClusterContents sourceContents, ClusterContents destinationContents, StepContext context) {
        return AccessDiff.of(
                sourceContents.readAccessRules().withMirroredTopicAcls(mirrorPrefix.orElse("")),
                destinationContents.readAccessRules(),
                context);
    }

    /**
     * Lists the differences in access that hold back the source's deletion. A cluster that refuses to list its rules
     * yields a waivable objection, so that the operator need not give up the checks against data loss to continue.
     */
    List<StepObjection> listAccessObjections(
            ClusterContents sourceContents, ClusterContents destinationContents, StepContext context) {
        String name = "proof:" + AccessProof.NAME;
        if (StepObjections.isWaived(context, name)) {
            return List.of();
        }
        try {
            return compareAccess(sourceContents, destinationContents, context).listObjections();
        } catch (UnreachableKafkaException e) {
            if (e.isRefusal()) {
                return List.of(new StepObjection(
                        StepObjection.Kind.WAIVABLE,
                        name,
                        "Convoy cannot compare ACLs, quotas and SCRAM users: " + e.getMessage()));
            }
            throw e;
        }
    }

    public static boolean deletesBrokers(Step step, String datacenter) {
        return step instanceof RetireNodes retire
                && retire.software().equals(BrokerTemplate.SOFTWARE)
                && retire.datacenter().equals(datacenter);
    }

    /** Returns whether the step ends the use of the cluster, whether it deletes the brokers or leaves them running. */
    public static boolean givesUp(Step step, String datacenter) {
        return deletesBrokers(step, datacenter) || step.equals(new TwoClusterStep.LeaveSource(datacenter));
    }

    /** Returns false once the source's brokers may be stopping, or the move has left them. */
    static boolean followsSource(Position position, RunNotes notes) {
        String source = of(position.plan()).orElseThrow().source;
        return !ClusterTeardownCheck.hasProof(source, notes)
                && position.completedSteps().stream().noneMatch(step -> givesUp(step, source));
    }

    public static boolean stopsMirror(Step step) {
        return step instanceof RetireNodes retire && retire.software().equals(MirrorSettings.SOFTWARE);
    }

    private static <S extends Step> Optional<S> findFirst(ChangePlan plan, Class<S> kind) {
        return plan.steps().stream()
                .map(PlannedStep::apply)
                .filter(kind::isInstance)
                .map(kind::cast)
                .findFirst();
    }
}

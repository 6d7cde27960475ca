package io.convoy.kafka.guards;

import io.convoy.execution.notes.RunNotes;
import io.convoy.kafka.client.DestinationInUse;
import io.convoy.kafka.config.BrokerTemplate;
import io.convoy.kafka.twoclusters.MirrorSettings;
import io.convoy.plan.model.ChangePlan;
import io.convoy.plan.model.GeneralStep.RetireNodes;
import io.convoy.plan.model.KafkaStep;
import io.convoy.plan.model.PlannedStep;
import io.convoy.plan.model.Step;
import io.convoy.plan.model.TwoClusterStep.AwaitQuiet;
import io.convoy.plan.model.TwoClusterStep.MakeTopics;
import io.convoy.plan.model.TwoClusterStep.TranslateGroups;
import java.time.Duration;
import java.util.Optional;

/**
 * The parameters of a migration between two Kafka clusters, extracted from its plan for the checks that precede
 * deletions.
 *
 * @param quiet the time without writes that must pass before a cluster is deleted
 * @param mirrorPrefix the topic prefix of MirrorMaker's copies, which may be the empty string; absent if nothing is
 *     copied because consumers read the old cluster to its end instead
 */
record TwoClusterRun(String source, String destination, Duration quiet, Optional<String> mirrorPrefix) {

    /** Reads the parameters of a two-cluster migration from its plan; returns empty for any other kind of plan. */
    static Optional<TwoClusterRun> of(ChangePlan plan) {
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
        return DestinationInUse.isRecordedIn(notes)
                || findFirst(plan, KafkaStep.MeasureOffsets.class).isEmpty();
    }

    boolean isMirrored() {
        return mirrorPrefix.isPresent();
    }

    static boolean deletesBrokers(Step step, String datacenter) {
        return step instanceof RetireNodes retire
                && retire.software().equals(BrokerTemplate.SOFTWARE)
                && retire.datacenter().equals(datacenter);
    }

    static boolean stopsMirror(Step step) {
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

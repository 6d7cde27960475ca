package io.convoy.engine.kafka.sharedcluster;

import io.convoy.common.base.RunId;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;

/** Builds the steps that show, before any partition moves, that brokers and clients can use the new brokers. */
public final class NetworkProofSteps {

    /** The id of the gate at which the clients' owners confirm the new brokers, without its number. */
    public static final String GATE = "confirm-new-brokers";

    private static final String PHASE = "partitions";
    private static final Duration CHECK_DURATION = Duration.ofSeconds(10);

    private NetworkProofSteps() {}

    static List<StepDraft> of(SharedClusterMigration migration) {
        String target = migration.nodes().destination().name();
        return List.of(
                StepDraft.of(
                                PHASE,
                                "prove-replication",
                                "Prove that old and new brokers can copy from each other",
                                new KafkaStep.ProveReplication(
                                        migration.sourceBrokers(), migration.destinationBrokers()),
                                CHECK_DURATION)
                        .withReason(
                                "A broker joins and copies with outgoing connections alone. If its own port is closed, every partition that it leads stops accepting writes.")
                        .undoneBy(new KafkaStep.DeleteProbeTopic(), "The probe topic is deleted."),
                StepDraft.of(
                                PHASE,
                                "delete-probe-topic",
                                "Delete the probe topic",
                                new KafkaStep.DeleteProbeTopic(),
                                CHECK_DURATION)
                        .withReason("It has a replica on every broker, so it could not be moved.")
                        .notUndone("It held only Convoy's own records."),
                StepDraft.of(
                                PHASE,
                                GATE,
                                "Confirm that clients can use the brokers of " + target,
                                new GeneralStep.Gate("Can every client resolve the names of the brokers of " + target
                                        + ", reach their ports, and trust their certificates?"),
                                Duration.ofMinutes(15))
                        .withReason(
                                "Running clients follow each new leader at once, whatever their bootstrap list says. The question lists the new endpoints, their certificates' issuers and the hosts of the known consumers.")
                        .notUndone("This step changes nothing.")
                        .withTimeLimit(Duration.ofDays(7)));
    }

    public static String nameProbeTopic(RunId run) {
        return "convoy-probe-" + run;
    }
}

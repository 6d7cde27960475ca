package io.convoy.kafka.sharedcluster;

import io.convoy.inventory.model.Access;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.plan.model.GeneralStep.Gate;
import io.convoy.plan.model.KafkaStep.LeaveClients;
import io.convoy.plan.model.KafkaStep.NameClients;
import io.convoy.plan.model.StepDraft;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Builds the plan steps that move the clients' bootstrap lists to the new brokers. */
final class CutoverDrafts {

    /** Twice the default time for which clients cache cluster metadata ({@code metadata.max.age.ms}). */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private static final Duration AT_ONCE = Duration.ofSeconds(10);
    private static final Duration PEOPLE_AT_MOST = Duration.ofDays(7);

    private CutoverDrafts() {}

    static List<StepDraft> of(SharedClusterMigration move) {
        return hasJmx(move) ? List.of(name(), leave(move)) : List.of(leave(move));
    }

    /**
     * Returns the step that removes Convoy's client quota. It runs after the old brokers have stopped, because the
     * check before that needs their request counters.
     */
    static Optional<StepDraft> afterRetirement(SharedClusterMigration move) {
        return hasJmx(move) ? Optional.of(forget()) : Optional.empty();
    }

    static boolean hasJmx(SharedClusterMigration move) {
        return move.nodes().cluster().access().flatMap(Access::jmx).isPresent();
    }

    private static StepDraft name() {
        return StepDraft.of(
                        "cutover",
                        "name-clients",
                        "Make brokers count requests per client id",
                        new NameClients(true),
                        AT_ONCE)
                .withReason("Brokers do so as soon as any client id has a quota. Convoy sets one for its own client id, so"
                        + " high that it is never reached. It limits no client.")
                .undoneBy(new NameClients(false), "The quota is removed.");
    }

    private static StepDraft leave(SharedClusterMigration move) {
        String source = move.nodes().source().name();
        String target = move.nodes().destination().name();
        Duration quiet = move.nodes()
                .cluster()
                .target()
                .map(MigrationTarget::clients)
                .flatMap(MigrationTarget.ClientConstraints::quiet)
                .orElse(QUIET);
        return StepDraft.of(
                        "cutover",
                        "cutover",
                        "Move the clients' bootstrap.servers from " + source + " to " + target,
                        new LeaveClients(source, move.sources(), quiet),
                        quiet.multipliedBy(2))
                .withReason("Running clients have followed the leaders automatically. But a client that restarts first"
                        + " uses its bootstrap list, and " + source
                        + " is about to stop. Give every client a list with brokers of "
                        + target
                        + " and restart it. Convoy lists the clients that have not restarted since this step"
                        + " began, and every client that it sees sending a request to " + source + ".")
                .undoneBy(
                        new Gate("Does bootstrap.servers of every client name brokers of " + source + ", and none of "
                                + target + "?"),
                        "Both lists work until the old brokers stop. After a rollback, clients need the old list again.")
                .withTimeLimit(PEOPLE_AT_MOST);
    }

    private static StepDraft forget() {
        return StepDraft.of(
                        "retirement", "forget-clients", "Remove Convoy's client quota", new NameClients(false), AT_ONCE)
                .withReason("It was needed only to see the clients of the old brokers.")
                .notUndone("The point of no return has been passed.");
    }
}

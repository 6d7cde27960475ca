package io.convoy.reporting.customer;

import io.convoy.common.base.ClusterName;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.MigrationTarget;
import io.convoy.program.scheduling.lifecycle.MigrationState;
import io.convoy.program.scheduling.service.AgreedDate;
import io.convoy.program.scheduling.service.ClusterDates;
import io.convoy.program.scheduling.state.MigrationStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One cluster's migration as shown to the customer whose applications use the cluster. No field may mention another
 * cluster, which could belong to another customer.
 *
 * @param status the migration's state, worded for the customer
 * @param movesTo the new datacenters
 * @param cutover when the applications switch to the new servers; empty once they have
 * @param agreedCutover the time, or the beginning of the day, that was agreed for the cutover
 * @param noReturn the time after which the migration cannot be rolled back
 * @param daysLate by how many whole days the migration ends later than in the baseline, a saved copy of the schedule
 * @param tentative whether the dates still depend on an approval, a start or a repair
 * @param settings the lines to copy into an application's configuration at the switch
 * @param rehearsal whether the migration is only rehearsed, so that the customer must not change any application
 */
public record CustomerCluster(
        ClusterName cluster,
        String software,
        MigrationState migrationState,
        String status,
        List<String> movesTo,
        Optional<Instant> start,
        Optional<Instant> cutover,
        Optional<Instant> agreedCutover,
        Optional<Instant> noReturn,
        Optional<Instant> end,
        long daysLate,
        List<CustomerTask> tasks,
        boolean rehearsal,
        boolean tentative,
        List<String> settings) {

    static final String ANSWER_AWAITED = "Waiting for your answer";

    public CustomerCluster {
        movesTo = List.copyOf(movesTo);
        tasks = List.copyOf(tasks);
    }

    /**
     * Builds the customer's view of a cluster.
     *
     * @param strategy the name of the migration method, which determines the customer's tasks
     * @param callsWebhook whether the migration calls the customer's cutover webhook
     * @param question the question that must be answered before the migration continues, if any
     */
    static CustomerCluster of(
            Cluster cluster,
            String strategy,
            boolean callsWebhook,
            MigrationStatus status,
            Optional<ClusterDates> dates,
            boolean isTentative,
            Optional<String> question,
            boolean isRehearsal) {
        MigrationState state = status.state();
        // Hide the dates of a rolled-back, abandoned or skipped migration: the customer would take them for a plan.
        Optional<ClusterDates> valid = dates.filter(any -> state == MigrationState.MOVED || !isOver(state));
        CustomerTasks tasks = new CustomerTasks(cluster, strategy, callsWebhook, status, dates);
        String product =
                switch (cluster.kind()) {
                    case CASSANDRA -> "Cassandra";
                    case KAFKA -> "Kafka";
                };
        return new CustomerCluster(
                cluster.name(),
                product + " " + cluster.version(),
                state,
                (isRehearsal ? "Rehearsal: " : "") + (question.isPresent() ? ANSWER_AWAITED : describe(state)),
                cluster.target().stream()
                        .flatMap(target -> target.datacenters().stream())
                        .map(MigrationTarget.TargetDatacenter::datacenter)
                        .map(site -> site.name() + " (" + site.provider() + " " + site.region() + ")")
                        .toList(),
                valid.flatMap(ClusterDates::start),
                valid.flatMap(ClusterDates::cutover),
                valid.flatMap(ClusterDates::agreed).map(AgreedDate::from),
                valid.flatMap(ClusterDates::noReturn),
                valid.flatMap(ClusterDates::end),
                valid.flatMap(ClusterDates::slip)
                        .map(slip -> Math.max(0, slip.toDays()))
                        .orElse(0L),
                isOver(state) ? List.of() : isRehearsal ? tasks.listForRehearsal(question) : tasks.listAll(question),
                isRehearsal,
                isTentative,
                isOver(state) || isRehearsal ? List.of() : SwitchSettings.of(cluster, strategy));
    }

    /** Leaves out the requests to the whole cluster. The owner of an application must wait for its own question. */
    public CustomerCluster withoutRequests() {
        return withTasks(
                describe(migrationState), tasks.stream().filter(task -> task.timing() != CustomerTask.TaskTiming.NOW));
    }

    /** Puts first what the reader's own applications are asked, in place of the advice to wait for the switch. */
    public CustomerCluster withOwnTasks(OwnerTasks own) {
        return own.findStatus()
                .filter(found -> !own.listTasks().isEmpty() || !hasTaskDueNow())
                .map(found -> withTasks(
                        found,
                        Stream.concat(
                                own.listTasks().stream(),
                                tasks.stream().filter(task -> task.timing() != CustomerTask.TaskTiming.AT_SWITCH))))
                .orElse(this);
    }

    private CustomerCluster withTasks(String newStatus, Stream<CustomerTask> newTasks) {
        return new CustomerCluster(
                cluster,
                software,
                migrationState,
                (rehearsal ? "Rehearsal: " : "") + newStatus,
                movesTo,
                start,
                cutover,
                agreedCutover,
                noReturn,
                end,
                daysLate,
                newTasks.toList(),
                rehearsal,
                tentative,
                settings);
    }

    private static boolean isOver(MigrationState state) {
        return switch (state) {
            case MOVED, ROLLED_BACK, ABANDONED, SKIPPED -> true;
            default -> false;
        };
    }

    private static String describe(MigrationState state) {
        return switch (state) {
            case MOVED -> "Moved";
            case MOVING -> "Being moved";
            case WAITING_FOR_WINDOW -> "Continues in the next maintenance window";
            case WAITING_FOR_PERSON, NEEDS_ATTENTION, BLOCKED -> "Waiting for the migration team";
            case HELD, PAUSED -> "Paused by the migration team";
            case ROLLING_BACK -> "Returning to the old servers";
            case ROLLED_BACK -> "Back on the old servers";
            case ABANDONED -> "Stopped; ask the migration team";
            case SKIPPED -> "Stays where it is";
            case NOT_STARTED -> "Not started";
            case NOT_SCHEDULED -> "No dates yet";
        };
    }

    boolean hasTaskDueNow() {
        return tasks.stream().anyMatch(task -> task.timing() == CustomerTask.TaskTiming.NOW);
    }
}

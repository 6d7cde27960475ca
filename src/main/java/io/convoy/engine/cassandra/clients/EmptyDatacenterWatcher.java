package io.convoy.engine.cassandra.clients;

import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.UnreachableClusterException;
import io.convoy.engine.cassandra.connection.UnreachableException;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.execution.condition.CassandraCode;
import io.convoy.migration.execution.guard.RunWatcher;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep.SetReplication;
import io.convoy.migration.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.migration.plan.model.PlannedStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about clients that use a new datacenter while its data is incomplete: from when the first user keyspace is
 * replicated there until its rows have been verified against the old datacenter. It does not stop the run: these
 * clients get incomplete results until the data has been streamed, and stopping would only delay that.
 *
 * <p>The warning remains until the operator acknowledges (waives) the clients' requests.
 */
@Singleton
public final class EmptyDatacenterWatcher implements RunWatcher {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);

    private final ClientSampler sampler;

    EmptyDatacenterWatcher(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public boolean hasWork(Position position, StepContext context) {
        return listUnverifiedDatacenters(position).findAny().isPresent();
    }

    @Override
    public boolean isUrgent(Position position, StepContext context) {
        return listUnverifiedDatacenters(position)
                .anyMatch(datacenter -> new NewDatacenterClientTracker(datacenter, context)
                        .findLog()
                        .isEmpty());
    }

    @Override
    public void read(Position position, StepContext context) {
        for (String datacenter : listUnverifiedDatacenters(position).toList()) {
            NewDatacenterClientTracker tracker = new NewDatacenterClientTracker(datacenter, context);
            tracker.saveLog(
                    addSample(tracker.findOrCreateLog().clearAlertIfWaived(datacenter, context), datacenter, context));
        }
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {

        Optional<Outcome> warning = Optional.empty();
        for (String datacenter : listFilledDatacenters(position)) {
            NewDatacenterClientTracker tracker = new NewDatacenterClientTracker(datacenter, context);
            if (isVerificationAhead(position, datacenter)) {
                Optional<Outcome> datacenterWarning = watchDatacenter(tracker, datacenter, context);
                warning = warning.or(() -> datacenterWarning);
            } else if (!tracker.isVerified()) {
                // The datacenter's data has been verified, so its clients are sampled a last time. A run started by an
                // earlier Convoy release may have no client log.
                tracker.findLog().ifPresent(log -> tracker.saveLog(addSample(log, datacenter, context)));
                tracker.markVerified();
            }
        }
        return warning;
    }

    private Optional<Outcome> watchDatacenter(
            NewDatacenterClientTracker tracker, String datacenter, StepContext context) {
        Optional<ClientActivityLog> storedLog = tracker.findLog();
        ClientActivityLog log = storedLog.orElseGet(tracker::findOrCreateLog).clearAlertIfWaived(datacenter, context);
        if (!storedLog.equals(Optional.of(log))) {
            tracker.saveLog(log);
        }
        if (log.alert().isEmpty()) {
            return Optional.empty();
        }

        return StepObjections.raise(
                CassandraCode.EARLY_CLIENTS,
                context,
                "Clients have used " + datacenter
                        + " before it was verified, and their reads may have missed rows. Correct them now,"
                        + " or roll back",
                tracker.listObjections(log, log::hasSentRequests),
                RECHECK_INTERVAL);
    }

    private ClientActivityLog addSample(ClientActivityLog log, String datacenter, StepContext context) {
        try {
            ClientSample sample = sampler.sampleDatacenter(context.cluster(), datacenter, context.now());
            return log.addSample(sample, log.computeActivity(sample, ClientActivity.OwnReads.POSSIBLE, context), true);
        } catch (UnreachableException | UnreachableClusterException | NodeRefusedException e) {
            return log.withGap("The cluster could not be reached at one or more samples.");
        }
    }

    private static Stream<String> listUnverifiedDatacenters(Position position) {
        return listFilledDatacenters(position).stream().filter(datacenter -> isVerificationAhead(position, datacenter));
    }

    /** Returns the plan's new datacenters in which a user keyspace has been given replicas. */
    private static List<String> listFilledDatacenters(Position position) {
        return listFirstVerifications(position, 0)
                .map(VerifyDatacenter::datacenter)
                .distinct()
                .filter(datacenter -> position.startedSteps(SetReplication.class)
                        .anyMatch(step -> !Keyspace.isSystem(step.keyspace())
                                && step.replication().replicasIn(datacenter) > 0))
                .toList();
    }

    /**
     * Returns whether the run has yet to complete the first comparison of the datacenter's rows with those of the old
     * datacenter.
     */
    private static boolean isVerificationAhead(Position position, String datacenter) {
        return listFirstVerifications(position, position.step())
                .anyMatch(step -> step.datacenter().equals(datacenter));
    }

    /**
     * Returns the steps, from index {@code fromStep} on, that verify a new datacenter's data for the first time.
     * Repeated verifications (marked {@code again}) come after the cutover and are left out.
     */
    private static Stream<VerifyDatacenter> listFirstVerifications(Position position, int fromStep) {
        return position.plan().steps().stream()
                .skip(fromStep)
                .map(PlannedStep::apply)
                .filter(VerifyDatacenter.class::isInstance)
                .map(VerifyDatacenter.class::cast)
                .filter(step -> step.purpose() == VerifyDatacenter.Purpose.AFTER_COPY);
    }
}

package io.convoy.cassandra.clients;

import io.convoy.cassandra.link.NodeRefusedException;
import io.convoy.cassandra.link.UnreachableClusterException;
import io.convoy.cassandra.link.UnreachableException;
import io.convoy.cassandra.model.Keyspace;
import io.convoy.execution.guard.RunWatcher;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.Position;
import io.convoy.execution.run.RunState;
import io.convoy.execution.run.StepContext;
import io.convoy.plan.model.CassandraStep.SetReplication;
import io.convoy.plan.model.CassandraStep.VerifyDatacenter;
import io.convoy.plan.model.PlannedStep;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about clients that use a new datacenter between the replication of its first user keyspace and the end of its
 * verification. It does not stop the run: such clients miss rows until the rebuild has ended, so stopping would prolong
 * the harm.
 */
@Singleton
final class EmptyDatacenterWatcher implements RunWatcher {

    private static final Duration INTERVAL = Duration.ofSeconds(15);

    private final ClientSampler sampler;

    EmptyDatacenterWatcher(ClientSampler sampler) {
        this.sampler = sampler;
    }

    @Override
    public Optional<Outcome> watch(Position position, StepContext context) {
        if (position.direction() != RunState.Direction.FORWARD) {
            return Optional.empty();
        }
        Optional<Outcome> warning = Optional.empty();
        for (String datacenter : listFilledDatacenters(position)) {
            FillingDatacenter filling = new FillingDatacenter(datacenter, context);
            if (isVerificationAhead(position, datacenter)) {
                Optional<Outcome> found = watch(filling, datacenter, context);
                warning = warning.or(() -> found);
            } else if (!filling.isVerified()) {
                // A run that an earlier release started may be past the verification without having a log.
                filling.findLog().ifPresent(log -> filling.keep(addSample(log, datacenter, context)));
                filling.markVerified();
            }
        }
        return warning;
    }

    private Optional<Outcome> watch(FillingDatacenter filling, String datacenter, StepContext context) {
        Optional<ClientLog> known = filling.findLog();
        ClientLog opened = known.orElseGet(filling::openLog).acknowledge(datacenter, context);
        boolean isDue = known.isEmpty()
                || !context.now().isBefore(opened.latest().taken().plus(INTERVAL));
        ClientLog log = isDue ? addSample(opened, datacenter, context) : opened;
        if (!known.equals(Optional.of(log))) {
            filling.keep(log);
        }
        if (log.alert().isEmpty()) {
            return Optional.empty();
        }

        return StepObjections.raise(
                context,
                "Clients have used " + datacenter
                        + " before it was verified, and their reads may have missed rows. Correct them now,"
                        + " or roll back",
                filling.listObjections(log, log::hasWorked),
                INTERVAL);
    }

    private ClientLog addSample(ClientLog log, String datacenter, StepContext context) {
        try {
            ClientSample sample = sampler.sample(context.cluster(), datacenter, context.now());
            return log.add(sample, log.compare(sample, ClientActivity.OwnReads.POSSIBLE, context), true);
        } catch (UnreachableException | UnreachableClusterException | NodeRefusedException e) {
            return log.withGap("The cluster could not be reached at one or more samples.");
        }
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

    private static boolean isVerificationAhead(Position position, String datacenter) {
        return listFirstVerifications(position, position.step())
                .anyMatch(step -> step.datacenter().equals(datacenter));
    }

    /**
     * Returns the initial comparisons from a step index on. Comparisons with {@code again} follow the cutover and are
     * left out.
     */
    private static Stream<VerifyDatacenter> listFirstVerifications(Position position, int fromStep) {
        return position.plan().steps().stream()
                .skip(fromStep)
                .map(PlannedStep::apply)
                .filter(VerifyDatacenter.class::isInstance)
                .map(VerifyDatacenter.class::cast)
                .filter(step -> step.again().isEmpty());
    }
}

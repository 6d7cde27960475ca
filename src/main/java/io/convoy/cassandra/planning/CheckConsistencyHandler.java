package io.convoy.cassandra.planning;

import io.convoy.cassandra.link.CassandraConnections;
import io.convoy.cassandra.link.ClusterConnections;
import io.convoy.cassandra.model.ClientHabits;
import io.convoy.cassandra.model.KnownTools;
import io.convoy.cassandra.preflight.ClientChecks;
import io.convoy.cassandra.ring.Ring;
import io.convoy.execution.guard.StepObjections;
import io.convoy.execution.notes.Measurement;
import io.convoy.execution.notes.StepObjection;
import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Plurals;
import io.convoy.plan.model.CassandraStep.CheckConsistency;
import io.convoy.plan.model.Finding;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Samples the clients' requests twice, and stops the run if their consistency levels or lightweight transactions make
 * the cutover unsafe.
 */
@Singleton
final class CheckConsistencyHandler implements StatelessHandler<CheckConsistency> {

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(10);

    private final CassandraConnections links;
    private final KnownTools tools;

    CheckConsistencyHandler(CassandraConnections links, KnownTools tools) {
        this.links = links;
        this.tools = tools;
    }

    @Override
    public Class<CheckConsistency> stepType() {
        return CheckConsistency.class;
    }

    @Override
    public Outcome advance(CheckConsistency step, StepContext context) {
        ClusterConnections link = links.to(context.cluster());
        Ring ring = Ring.of(link);
        return judge(
                step,
                ring.addresses(),
                link.habits(ring.addresses(), links.threads()).without(tools),
                context);
    }

    static Outcome judge(CheckConsistency step, Collection<String> nodes, ClientHabits habits, StepContext context) {
        if (!habits.isKnown()) {
            return Outcome.waiting("Client requests were counted once; the second count follows", LOOK_AGAIN);
        }
        Optional<Outcome> transactions = step.allAtOnce() ? Optional.empty() : objectToTransactions(habits, context);
        if (transactions.isPresent()) {
            return transactions.get();
        }
        List<Finding> findings =
                ClientChecks.crossing(habits, step.datacenter()).toList();
        String blockers = findings.stream()
                .filter(finding -> finding.severity() == Finding.Severity.BLOCKER)
                .map(PreflightHandler::words)
                .collect(Collectors.joining(" "));
        if (!blockers.isEmpty()) {
            return new Outcome.Blocked(blockers, LOOK_AGAIN);
        }
        List<String> silent = nodes.stream()
                .filter(node -> !habits.lately().containsKey(node))
                .toList();
        if (!silent.isEmpty()) {
            return Outcome.waiting(
                    "Waits for the request counters of " + String.join(", ", silent)
                            + ", which have not been read twice",
                    LOOK_AGAIN);
        }
        context.notes().putMeasurement("clients/transactions", measureTransactions(habits, context));
        return done(habits, findings);
    }

    private static Optional<Outcome> objectToTransactions(ClientHabits habits, StepContext context) {
        return StepObjections.raise(
                context,
                "Clients have used lightweight transactions, but this plan moves clients one by one: with one IF NOT EXISTS in each"
                        + " datacenter, both may succeed. Waive a keyspace whose transactions never run in both at the same time."
                        + " Otherwise roll back and plan again; the new plan moves all clients at once",
                habits.transactionKeyspaces().stream()
                        .map(keyspace -> StepObjection.waivable(
                                "transactions",
                                keyspace,
                                "Its replicas have counted "
                                        + Plurals.format(habits.prepares().getOrDefault(keyspace, 0L), "Paxos round")
                                        + " since they were started."))
                        .toList(),
                LOOK_AGAIN);
    }

    private static Measurement measureTransactions(ClientHabits habits, StepContext context) {
        List<List<String>> rows = new ArrayList<>();
        habits.prepares().forEach((keyspace, count) -> {
            String waived = StepObjections.isWaived(context, "transactions:" + keyspace) ? "waived" : "counted";
            rows.add(List.of(
                    keyspace,
                    count.toString(),
                    habits.tools().isUserKeyspace(keyspace) ? waived : "a tool's; left out"));
        });
        return new Measurement(
                "Lightweight transactions before the cutover",
                context.now(),
                "CasPrepareLatency of each keyspace, summed over "
                        + Plurals.format(habits.everything().size(), "node") + ". A keyspace without any is not listed.",
                List.of("Keyspace", "Paxos rounds", "Treatment"),
                rows,
                List.of(
                        "Transactions before a node's last start, and those that begin after this check, are not seen."));
    }

    private static Outcome done(ClientHabits habits, List<Finding> findings) {
        String compared =
                "The request counters of " + Plurals.format(habits.lately().size(), "node") + ", read twice "
                        + habits.over().toSeconds()
                        + " s apart, show no more requests at QUORUM, SERIAL or ALL than Cassandra itself and tools explain";
        return findings.isEmpty()
                ? Outcome.done(compared)
                : Outcome.done(
                        compared, findings.stream().map(PreflightHandler::words).collect(Collectors.joining(" ")));
    }
}

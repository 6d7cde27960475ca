package io.convoy.engine.cassandra.guards;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.baseline.LossLog;
import io.convoy.engine.cassandra.baseline.Pass;
import io.convoy.engine.cassandra.baseline.PassLog;
import io.convoy.engine.cassandra.baseline.WriteFlow;
import io.convoy.engine.cassandra.connection.CassandraConnections;
import io.convoy.engine.cassandra.leases.InMemoryLeases;
import io.convoy.engine.cassandra.leases.Leases;
import io.convoy.engine.cassandra.leases.RebuildStreamThrottle;
import io.convoy.engine.cassandra.leases.WithdrawnReplicas;
import io.convoy.engine.cassandra.rebuild.TableReset;
import io.convoy.engine.cassandra.verify.Pulls;
import io.convoy.engine.cassandra.verify.RepairKeyspaceHandler;
import io.convoy.migration.execution.guard.GateHistory;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Prepares and awaits passes in the tests of guards. */
final class TestPasses {

    private TestPasses() {}

    /** Records passes that began at the latest reading and took this long each. */
    static void recordEnded(
            WriteFlow flow, Collection<String> keyspaces, Pass.Reason reason, Duration worked, StepContext context) {
        Instant start = LossLog.find(context.notes()).orElseThrow().at();
        PassLog.load(context.notes(), flow)
                .add(
                        keyspaces.stream()
                                .map(keyspace -> new Pass(
                                        keyspace,
                                        reason == Pass.Reason.CLIENTS_LEFT,
                                        reason,
                                        "",
                                        Set.of(),
                                        false,
                                        0,
                                        start,
                                        Optional.of(new Pass.Result(start, start, worked))))
                                .toList(),
                        context);
    }

    /** Polls a check until it has no objection, and returns its outcomes until then. */
    static List<Outcome> pollUntilAllowed(Supplier<Optional<Outcome>> check) {
        int limit = 50;
        List<Outcome> outcomes = Stream.generate(check)
                .limit(limit)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
        assertThat(outcomes).hasSizeLessThan(limit);
        return outcomes;
    }

    static GuardClusterAccess createLiveAccess(CassandraConnections connections) {
        Leases leases = new InMemoryLeases();
        GateHistory gates = context -> true;
        return new LiveGuardClusterAccess(
                connections,
                new Pulls(connections, new RebuildStreamThrottle(leases, connections)),
                new TableReset(connections, new WithdrawnReplicas(leases), gates),
                gates,
                new RepairKeyspaceHandler(connections),
                run -> Integer.MAX_VALUE);
    }
}

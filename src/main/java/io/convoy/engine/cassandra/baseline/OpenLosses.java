package io.convoy.engine.cassandra.baseline;

import io.convoy.engine.cassandra.baseline.PossibleLoss.Cause;
import io.convoy.engine.cassandra.baseline.PossibleLoss.Urgency;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The possible losses that no comparison has covered yet.
 *
 * @param replicas the keyspaces' replication factors in the flow's destination
 */
public record OpenLosses(WriteFlow flow, Set<Integer> replicas, List<PossibleLoss> losses) {

    public OpenLosses {
        losses = List.copyOf(losses);
    }

    public OpenLosses filter(Predicate<PossibleLoss> condition) {
        return new OpenLosses(flow, replicas, losses.stream().filter(condition).toList());
    }

    /** Selects what must be compared before clients move. No comparison can catch up with uncounted hints while they write. */
    public OpenLosses selectDueForClients(boolean isPassShort) {
        return filter(loss -> loss.judge(flow, replicas) == Urgency.BEFORE_CLIENTS
                || (isPassShort && loss.cause() != Cause.UNCOUNTED_HINTS));
    }

    public boolean isEmpty() {
        return losses.isEmpty();
    }

    public boolean affectWholeRing() {
        return losses.stream().anyMatch(PossibleLoss::affectsWholeRing);
    }

    /** Returns the host ids of the nodes whose own ranges are unproven. */
    public Set<String> listNodes() {
        return losses.stream()
                .filter(loss -> !loss.affectsWholeRing())
                .map(PossibleLoss::hostId)
                .collect(Collectors.toSet());
    }

    /** Returns a sentence without its full stop. There must be a loss. */
    public String describe() {
        return PossibleLoss.describe(losses);
    }
}

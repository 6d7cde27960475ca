package io.convoy.engine.cassandra.simulation;

import io.convoy.simulation.VirtualTime;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.time.Instant;
import java.util.List;

/** What can hang, or keep Convoy from ending a hanging repair, while every machine is up. */
record HangFaults(SimulatedCluster cluster) {

    List<Fault> list() {
        return List.of(
                Fault.of(
                        "foreign-repair", chosen -> cluster.repairs.foreignRepairUntil = endOf(chosen), Fault.DURATION),
                Fault.of(
                        "stall-repair-stream",
                        chosen -> cluster.repairs.stalledStreamUntil = endOf(chosen),
                        Fault.DURATION),
                Fault.of("stall-rebuild", chosen -> cluster.streams.stallUntil(endOf(chosen)), Fault.DURATION),
                Fault.of(
                        "stall-decommission",
                        chosen -> cluster.decommissionDelay = chosen.duration(Fault.DURATION),
                        Fault.DURATION));
    }

    private static Instant endOf(Chosen chosen) {
        return VirtualTime.now().plus(chosen.duration(Fault.DURATION));
    }
}

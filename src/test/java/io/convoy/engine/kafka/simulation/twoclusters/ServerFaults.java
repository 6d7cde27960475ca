package io.convoy.engine.kafka.simulation.twoclusters;

import static io.convoy.simulation.search.Fault.DURATION;

import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Fault;
import java.util.ArrayList;
import java.util.List;

/** What can happen to the brokers, to MirrorMaker and to the networks between them. */
record ServerFaults(Estate estate, Machines machines) {

    private static final Choice SIDE = Choice.of("side", "old", "new");

    List<Fault> list() {
        List<Fault> faults = new ArrayList<>(List.of(
                Fault.of("broker-outage", chosen -> stopBrokers(chosen, 1), SIDE, DURATION),
                Fault.of("cluster-outage", chosen -> stopBrokers(chosen, Integer.MAX_VALUE), SIDE, DURATION),
                Fault.of(
                        "cut-cluster",
                        chosen -> estate.getCluster(chosen.text(SIDE))
                                .cutFromConvoy
                                .extend(chosen.duration(DURATION)),
                        SIDE,
                        DURATION)));
        if (estate.options.isMirrored()) {
            faults.addAll(List.of(
                    Fault.of("crash-worker", chosen -> estate.worker.crash()),
                    Fault.of("fail-task", chosen -> estate.worker.failTask()),
                    Fault.of("lose-worker", chosen -> machines.loseWorker(chosen.duration(DURATION)), DURATION),
                    Fault.of(
                            "cut-worker",
                            chosen -> estate.worker.cutFromSource.extend(chosen.duration(DURATION)),
                            DURATION)));
        }
        return faults;
    }

    private void stopBrokers(Chosen chosen, int count) {
        estate.getCluster(chosen.text(SIDE)).brokers.values().stream()
                .limit(count)
                .forEach(broker -> broker.outage.extend(chosen.duration(DURATION)));
    }
}

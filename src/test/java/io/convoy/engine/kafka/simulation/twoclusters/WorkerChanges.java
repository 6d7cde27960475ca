package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.common.base.ByteSize;
import io.convoy.inventory.store.EntryAmendments;
import io.convoy.migration.execution.runner.RunTuner;
import io.convoy.migration.execution.store.RunStore;
import io.convoy.simulation.Beans;
import io.convoy.simulation.SimulatedConvoy;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Fault;
import java.util.List;
import java.util.Optional;

/** What the operator changes about MirrorMaker during a run. An added worker takes over all tasks, and quotas slow nothing down. */
record WorkerChanges(MoveOptions options, Beans beans) {
    private static final Choice WORKERS = Choice.of("to", 2, 1);

    List<Fault> list() {
        return List.of(
                Fault.of(
                        "set-workers",
                        chosen -> beans.get(EntryAmendments.class)
                                .request(options.createEntry(chosen.number(WORKERS)), SimulatedConvoy.OPERATOR),
                        WORKERS),
                Fault.of("tune", chosen -> beans.get(RunTuner.class)
                        .tune(
                                beans.get(RunStore.class)
                                        .findActiveRun(options.createEntry(1).name())
                                        .orElseThrow()
                                        .id(),
                                Optional.of(ByteSize.parse("8MiB")),
                                "",
                                SimulatedConvoy.OPERATOR)));
    }
}

package io.convoy.engine.cassandra.rebuild;

import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.CassandraStep.RebuildDatacenter;

/** One datacenter's part of a poll of the {@link RebuildHandler}. */
record DatacenterCopy(
        RebuildDatacenter step,
        StepContext context,
        RebuildClusterCache cache,
        TableChangeRecovery recovery,
        StepMemory<RebuildMemory> memory) {}

package io.convoy.simulation;

import io.convoy.migration.schema.freeze.GuardrailStoreContract;
import io.convoy.migration.schema.permits.PermitStoresContract;

/** What the simulator's stand-ins and the stores on PostgreSQL must both do, for one cluster with one run. */
public interface StoreContract
        extends RunStoresContract,
                ProgramStoresContract,
                EngineStoresContract,
                PermitStoresContract,
                GuardrailStoreContract {}

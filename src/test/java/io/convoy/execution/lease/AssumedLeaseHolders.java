package io.convoy.execution.lease;

import io.convoy.base.RunId;
import io.convoy.execution.run.RunState;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Treats a run that a test has made up as running, until the test ends it, so that the monitor leaves its leases alone. */
@Alternative
@Priority(1)
@ApplicationScoped
public class AssumedLeaseHolders implements LeaseHolders {

    private final StoredLeaseHolders stored;
    private final Set<RunId> forgotten = ConcurrentHashMap.newKeySet();

    AssumedLeaseHolders(StoredLeaseHolders stored) {
        this.stored = stored;
    }

    public void forget(RunId run) {
        forgotten.add(run);
    }

    @Override
    public Optional<Holder> find(RunId run) {
        return stored.find(run)
                .or(() -> forgotten.contains(run)
                        ? Optional.empty()
                        : Optional.of(new Holder(new RunState.Running(0), Optional.empty())));
    }
}

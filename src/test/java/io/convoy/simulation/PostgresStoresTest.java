package io.convoy.simulation;

import io.convoy.PostgresForTests;
import io.convoy.common.base.ClusterName;
import io.convoy.migration.execution.store.DriftStore;
import io.convoy.program.scheduling.PretendFleet;
import io.quarkus.arc.Arc;
import io.quarkus.narayana.jta.QuarkusTransaction;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionManager;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Runs the contract against the server's stores. Each test's transaction is rolled back, so the scheduler never sees its run. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class PostgresStoresTest implements StoreContract {
    @Inject
    TransactionManager transactions;

    @Inject
    EntityManager entities;

    @Inject
    PretendFleet fleet;

    @BeforeEach
    void begin() throws Exception {
        transactions.begin();
    }

    @AfterEach
    void rollBack() throws Exception {
        transactions.rollback();
    }

    @Override
    public <T> T store(Class<T> type) {
        entities.flush();
        entities.clear();
        return Arc.container().select(type).get();
    }

    @Override
    public void watchRun() {
        store(DriftStore.class).claimDueRuns(Instant.EPOCH, NOON, NOON, Integer.MAX_VALUE);
    }

    @Override
    public ClusterName importCluster() {
        return QuarkusTransaction.suspendingExisting()
                .call(() -> fleet.importClusters(1, Duration.ofHours(1)).get(0));
    }
}

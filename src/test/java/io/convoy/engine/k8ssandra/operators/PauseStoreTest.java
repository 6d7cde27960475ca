package io.convoy.engine.k8ssandra.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.PostgresForTests;
import io.quarkus.test.common.QuarkusTestResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Pauses in PostgreSQL. */
@QuarkusTest
@QuarkusTestResource(PostgresForTests.class)
class PauseStoreTest {

    @Inject
    PauseStore store;

    @Test
    void onlyOneCallerAtATimeScalesAnOperator() {
        assertThat(store.tryWithLock("operator", () -> CompletableFuture.supplyAsync(
                                () -> store.tryWithLock("operator", () -> "two"))
                        .get()))
                .hasValue(java.util.Optional.empty());
    }
}

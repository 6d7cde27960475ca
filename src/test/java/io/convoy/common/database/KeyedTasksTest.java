package io.convoy.common.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyedTasksTest {

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<DatabaseFailure> troubles = new ArrayList<>();
    private final KeyedTasks<String> tasks = new KeyedTasks<>("Looking at", threads, troubles::add);
    private final CountDownLatch letGo = new CountDownLatch(1);

    @AfterEach
    void end() {
        letGo.countDown();
        threads.shutdown();
    }

    @Test
    void aHangingTaskAndAFailingTaskDoNotBlockOtherKeys() throws Exception {
        CompletableFuture<Void> hangs = tasks.submitOrJoin("orders", this::hang);
        ended(tasks.submitOrJoin("ads", () -> {
            throw new IllegalStateException("on purpose");
        }));
        List<String> done = new ArrayList<>();

        ended(tasks.submitOrJoin("ads", () -> done.add("ads")));
        ended(tasks.submitOrJoin("blog", () -> done.add("blog")));

        assertThat(done).containsExactly("ads", "blog");
        assertThat(hangs).isNotDone();
        assertThat(tasks.runningKeys()).containsExactly("orders");
    }

    @Test
    void concurrentCallersOfOneKeyShareOneExecution() throws Exception {
        CompletableFuture<Void> first = tasks.submitOrJoin("orders", this::hang);
        List<String> done = new ArrayList<>();

        CompletableFuture<Void> second = tasks.submitOrJoin("orders", () -> done.add("twice"));
        letGo.countDown();
        ended(second);

        assertThat(first).isDone();
        assertThat(done).isEmpty();
        ended(tasks.submitOrJoin("orders", () -> done.add("again")));
        assertThat(done).containsExactly("again");
    }

    @Test
    void aMandatoryTaskRunsAfterTheRunningTask() throws Exception {
        CompletableFuture<Void> first = tasks.submitOrJoin("orders", this::hang);
        List<String> done = new ArrayList<>();

        CompletableFuture<Void> second = tasks.submitAfterCurrent("orders", () -> done.add("second"));
        assertThat(second).isNotDone();
        letGo.countDown();
        ended(second);

        assertThat(first).isDone();
        assertThat(done).containsExactly("second");
    }

    @Test
    void aDatabaseErrorIsReportedAsADatabaseFailure() throws Exception {
        ended(tasks.submitOrJoin("orders", () -> {
            throw new IllegalStateException("Cannot be kept", new SQLException("No space left on device", "53100"));
        }));

        assertThat(troubles).extracting(DatabaseFailure::reason).containsExactly("No space left on device");
    }

    @Test
    void aKeyIsReleasedWhenNoThreadIsAvailable() {
        KeyedTasks<String> full = new KeyedTasks<>(
                "Looking at",
                task -> {
                    throw new RejectedExecutionException();
                },
                troubles::add);

        assertThat(full.submitOrJoin("orders", this::hang)).isDone();
        assertThat(full.runningKeys()).isEmpty();
    }

    @Test
    void aTaskThatTheShutdownCutsOffIsNotReported() throws Exception {
        AtomicBoolean isStopping = new AtomicBoolean();
        KeyedTasks<String> probes = new KeyedTasks<>("Probing", threads, troubles::add, isStopping::get);

        ended(probes.submitOrJoin("orders", () -> {
            isStopping.set(true);
            throw new IllegalStateException(new SQLException("The connection is closed", "08003"));
        }));

        assertThat(troubles).isEmpty();
        assertThat(probes.runningKeys()).isEmpty();
    }

    private void hang() {
        try {
            letGo.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void ended(CompletableFuture<Void> task) throws Exception {
        task.get(1, TimeUnit.MINUTES);
    }
}

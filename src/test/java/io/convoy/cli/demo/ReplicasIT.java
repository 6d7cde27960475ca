package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.cli.client.ApiErrorException;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.FakeExternalSystems;
import io.convoy.cli.client.KillCell;
import io.convoy.cli.client.KillKind;
import io.convoy.cli.client.KillPoint;
import io.convoy.cli.client.KillRuns;
import io.convoy.cli.client.WebhookOnlyRuns;
import io.convoy.cli.server.TestPostgres;
import io.convoy.common.base.RunId;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Two replicas carry 200 runs and answer a customer's job, while one is replaced as in a rolling update and the other one is lost. Both begin
 * as the build that {@code -Dconvoy.older.jar} names, where it names one.
 */
@Tag("nightly")
@Timeout(3600)
class ReplicasIT {

    private static final Path PLACE = Path.of("target", "replicas").toAbsolutePath();
    private static final int RUNS = Integer.getInteger("convoy.replicas.runs", 200);
    private static final int STEPS = 40;
    private static final Duration LONGEST = Duration.ofMinutes(15);

    @Test
    void noStepIsRepeatedAndNoRequestFailsThatIsTriedOnceMore() throws Exception {
        new DemoDirectory(PLACE).deleteServerData();
        try (TestPostgres postgres = new TestPostgres(new DemoDirectory(PLACE));
                FakeExternalSystems world = new FakeExternalSystems(Files.createTempDirectory(PLACE, "world"));
                TestInstance one = replica("one", postgres, world);
                TestInstance other = replica("other", postgres, world);
                KillRuns runs = new KillRuns(postgres)) {
            BenchPollers.prepare(one.client());
            List<ConvoyClient> service = List.of(one.client(), other.client());
            List<RunId> started = runs.startWebhookRuns(one.client(), RUNS, STEPS, Duration.ZERO);
            await().atMost(LONGEST).until(() -> world.deliveries().size() > RUNS);

            askWhile(service, CompletableFuture.runAsync(one::restartGracefully));
            assertThat(runs.readStates(started)).as("when the replica is lost").contains("RUNNING");
            askWhile(service, CompletableFuture.runAsync(() -> {
                other.kill();
                other.restart();
            }));

            // The limit applies to each round of steps, because a busy machine needs longer for all of them.
            IntStream.rangeClosed(1, STEPS).forEach(round -> await().atMost(LONGEST)
                    .until(() -> world.deliveries().size() >= round * RUNS));

            await().atMost(LONGEST).pollInterval(Duration.ofSeconds(1)).until(() -> runs.readStates(started).stream()
                    .allMatch("SUCCEEDED"::equals));
            assertThat(world.deliveries()).hasSize(RUNS * STEPS);
            for (RunId run : started) {
                assertThat(runs.readAttempts(run))
                        .filteredOn(attempt -> attempt.endsWith(" DONE"))
                        .hasSize(STEPS);
                assertThat(runs.readAuditedSteps(run)).doesNotHaveDuplicates().hasSize(STEPS);
            }
        }
    }

    @Test
    void anInstanceStartsThoughItsFirstConnectionTimesOut() throws Exception {
        new DemoDirectory(PLACE).deleteServerData();
        DemoDirectory directory = new DemoDirectory(Files.createTempDirectory(Files.createDirectories(PLACE), "slow"));
        try (TestPostgres postgres = new TestPostgres(new DemoDirectory(PLACE))) {
            TestInstance.sendSignal("STOP", postgres.process().pid());
            CompletableFuture<TestInstance> starting = CompletableFuture.supplyAsync(
                    () -> new TestInstance(directory.directory(), postgres.environment()));
            try {
                await().atMost(LONGEST)
                        .until(() -> starting.isDone()
                                || (Files.exists(directory.serverLog())
                                        && Files.readString(directory.serverLog())
                                                .contains("Retrying")));
            } finally {
                TestInstance.sendSignal("CONT", postgres.process().pid());
            }
            try (TestInstance instance = starting.join()) {
                assertThat(instance.client().isReady()).isTrue();
            }
        }
    }

    /** The older build must be 43d9e977. Later releases share Quartz's triggers, and 893e926 cannot record attempts. */
    @Test
    @EnabledIfSystemProperty(named = "convoy.older.jar", matches = ".+")
    void aNewInstanceWaitsForAnOlderOneAndThenContinuesItsRuns() throws Exception {
        new DemoDirectory(PLACE).deleteServerData();
        try (TestPostgres postgres = new TestPostgres(new DemoDirectory(PLACE));
                FakeExternalSystems world = new FakeExternalSystems(Files.createTempDirectory(PLACE, "world"));
                TestInstance older = replica("older", postgres, world);
                KillRuns runs = new KillRuns(postgres)) {
            KillCell cell = new KillCell(RunId.random(), KillKind.WEBHOOK, KillPoint.AFTER_EFFECT);
            String webhook = cell.webhookId(KillCell.FIRST_STEP);
            world.holdResponse(cell);
            runs.startRuns(older.client(), List.of(cell));
            runs.deleteTriggers();
            await().atMost(LONGEST).until(() -> world.hasEffectHappened(cell));

            Path directory = Files.createTempDirectory(PLACE, "newer");
            try (TestInstance newer = new TestInstance(directory, environment(postgres, world))) {
                await().atMost(LONGEST).until(() -> newer.readLog().contains("older release drives the runs"));
                // These runs have triggers, and the older instance needs some seconds to find them.
                WebhookOnlyRuns webhookRuns = WebhookOnlyRuns.start(3, newer.client(), runs, world);
                await().atMost(LONGEST).until(() -> webhookRuns.haveSucceeded(runs));
                webhookRuns.assertEachStepHappenedOnce(runs);
                assertThat(newer.readLog()).doesNotContain(" done: ");
                assertThat(world.deliveries()).containsEntry(webhook, 1);

                older.kill();
                await().atMost(LONGEST).until(() -> world.deliveries().getOrDefault(webhook, 0) == 2);
                world.releaseResponse(cell);
                await().atMost(LONGEST)
                        .until(() -> runs.readStates(List.of(cell.run())).contains("SUCCEEDED"));
                assertThat(runs.readAttempts(cell.run())).containsExactly("cell FORWARD 1 DONE", "last FORWARD 1 DONE");
                assertThat(newer.readLog()).doesNotContain("phantom");
            }
        }
    }

    private static Map<String, String> environment(TestPostgres postgres, FakeExternalSystems world) {
        Map<String, String> environment = new HashMap<>(postgres.environment());
        environment.putAll(world.environment());
        environment.put("CONVOY_HOOKS_WEBHOOK_TIMEOUT", "5m");
        return environment;
    }

    private static TestInstance replica(String name, TestPostgres postgres, FakeExternalSystems world) {
        return new TestInstance(
                Path.of(System.getProperty(
                        "convoy.older.jar", ConvoyJvm.findJar().toString())),
                PLACE.resolve(name),
                environment(postgres, world));
    }

    /** Asks each replica, and the other one where that fails, as a job behind a Service does that tries twice. */
    private static void askWhile(List<ConvoyClient> service, CompletableFuture<Void> trouble) {
        await().atMost(LONGEST).until(() -> {
            ask(service.get(0), service.get(1));
            ask(service.get(1), service.get(0));
            return trouble.isDone();
        });
        trouble.join();
    }

    private static void ask(ConvoyClient first, ConvoyClient second) {
        try {
            first.get(BenchPollers.STATUS);
        } catch (ApiErrorException | UncheckedIOException e) {
            second.get(BenchPollers.STATUS);
        }
    }
}

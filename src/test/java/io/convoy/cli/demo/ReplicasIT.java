package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.base.RunId;
import io.convoy.cli.client.ApiRefusal;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.KillRuns;
import io.convoy.cli.client.KillWorld;
import io.convoy.cli.server.TestPostgres;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Two replicas carry 200 runs and answer a customer's job, while one is replaced as in a rolling update and the other one is lost. Both begin
 * as the build that {@code -Dconvoy.older.jar} names, where it names one.
 */
@Tag("nightly")
@Timeout(1800)
class ReplicasIT {

    private static final Path PLACE = Path.of("target", "replicas").toAbsolutePath();
    private static final int RUNS = 200;
    private static final int STEPS = 40;
    private static final Duration LONGEST = Duration.ofMinutes(15);

    @Test
    void noStepIsRepeatedAndNoRequestFailsThatIsTriedOnceMore() throws Exception {
        new DemoPlace(PLACE).forgetServer();
        try (TestPostgres postgres = new TestPostgres(new DemoPlace(PLACE));
                KillWorld world = new KillWorld(Files.createTempDirectory(PLACE, "world"));
                TestInstance one = replica("one", postgres, world);
                TestInstance other = replica("other", postgres, world);
                KillRuns runs = new KillRuns(postgres)) {
            BenchPollers.prepare(one.client());
            List<ConvoyClient> service = List.of(one.client(), other.client());
            List<RunId> started = runs.startTalkers(one.client(), RUNS, STEPS, Duration.ZERO);
            await().atMost(LONGEST).until(() -> world.deliveries().size() > RUNS);

            askWhile(service, CompletableFuture.runAsync(one::replace));
            assertThat(runs.states(started)).as("when the replica is lost").contains("RUNNING");
            askWhile(service, CompletableFuture.runAsync(() -> {
                other.kill();
                other.startAgain();
            }));

            await().atMost(LONGEST).pollInterval(Duration.ofSeconds(1)).until(() -> runs.states(started).stream()
                    .allMatch("SUCCEEDED"::equals));
            assertThat(world.deliveries()).hasSize(RUNS * STEPS);
            for (RunId run : started) {
                assertThat(runs.attempts(run))
                        .filteredOn(attempt -> attempt.endsWith(" DONE"))
                        .hasSize(STEPS);
                assertThat(runs.audited(run)).doesNotHaveDuplicates().hasSize(STEPS);
            }
        }
    }

    private static TestInstance replica(String name, TestPostgres postgres, KillWorld world) {
        Map<String, String> environment = new HashMap<>(postgres.environment());
        environment.putAll(world.environment());
        return new TestInstance(
                Path.of(System.getProperty("convoy.older.jar", DemoServer.jar().toString())),
                PLACE.resolve(name),
                environment);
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
        } catch (ApiRefusal | UncheckedIOException e) {
            second.get(BenchPollers.STATUS);
        }
    }
}

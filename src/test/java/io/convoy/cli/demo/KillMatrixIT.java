package io.convoy.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.cli.client.FakeExternalSystems;
import io.convoy.cli.client.KillCell;
import io.convoy.cli.client.KillFaults;
import io.convoy.cli.client.KillKind;
import io.convoy.cli.client.KillPoint;
import io.convoy.cli.client.KillRuns;
import io.convoy.cli.client.WebhookOnlyRuns;
import io.convoy.cli.server.TestPostgres;
import io.convoy.common.base.RunId;
import io.convoy.lab.nodes.TestLab;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

/**
 * Runs two Convoy instances on one separate PostgreSQL. The instances are killed with {@code kill -9}, suspended and
 * resumed, and the database is killed too, at every point between and within two durable writes, for each kind of step.
 * The steps' effects are counted externally.
 *
 * <p>{@code -Dconvoy.kills=all} kills at the commit of the outcome for every kind, not for one.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(900)
class KillMatrixIT {

    private static final Logger LOG = Logger.getLogger(KillMatrixIT.class);

    private static final Path PLACE = Path.of("target", "kills").toAbsolutePath();
    private static final Duration LONGEST = Duration.ofMinutes(3);

    private static TestPostgres postgres;
    private static FakeExternalSystems world;
    private static TestInstance one;
    private static TestInstance other;
    private static KillFaults faults;
    private static KillRuns runs;

    @BeforeAll
    static void startTwoConvoys() throws Exception {
        TestLab.stopSource();
        new DemoDirectory(PLACE).deleteServerData();
        postgres = new TestPostgres(new DemoDirectory(PLACE));
        world = new FakeExternalSystems(java.nio.file.Files.createTempDirectory(PLACE, "world"));
        Map<String, String> environment = new HashMap<>(postgres.environment());
        environment.putAll(world.environment());
        environment.put("CONVOY_HOOKS_WEBHOOK_TIMEOUT", "300s");
        // A starved instance can miss the default lease of two seconds. The other would then repeat its calls.
        environment.put("CONVOY_EXECUTION_LEASE", "8s");
        one = new TestInstance(PLACE.resolve("one"), environment);
        other = new TestInstance(PLACE.resolve("other"), environment);
        KillFaults.installTriggers(postgres);
        faults = new KillFaults(postgres);
        runs = new KillRuns(postgres);
    }

    private static void connect() throws SQLException {
        faults = new KillFaults(postgres);
        runs = new KillRuns(postgres);
    }

    @AfterAll
    static void endEverything() throws SQLException, IOException {
        one.close();
        other.close();
        faults.close();
        runs.close();
        world.close();
        postgres.close();
    }

    @Test
    @Order(1)
    void eachEffectHappensOnceWhereverConvoyIsKilled() throws Exception {
        List<KillCell> cells = cells(
                KillPoint.IN_CLAIM, KillPoint.AT_COMMIT_OF_CLAIM, KillPoint.AFTER_EFFECT, KillPoint.IN_SETTLEMENT);
        // One run hangs while it holds the audit log's lock, so it starts last.
        Comparator<KillCell> order = Comparator.comparing(
                cell -> cell.kind() == KillKind.WEBHOOK && cell.point() == KillPoint.AT_COMMIT_OF_CLAIM);
        cells.sort(order);
        hang(cells.subList(0, cells.size() - 1));
        hang(cells.subList(cells.size() - 1, cells.size()));
        // The instance that survives the first kill needs a free worker.
        if (runs.listHeldBy(one, cells).size() < runs.listHeldBy(other, cells).size()) {
            TestInstance busier = other;
            other = one;
            one = busier;
        }
        List<KillCell> ofOne = runs.listHeldBy(one, cells);
        List<KillCell> ofOther = runs.listHeldBy(other, cells);
        assertThat(ofOne.size() + ofOther.size()).isEqualTo(cells.size());

        // These runs stay blocked until both instances have been killed. Otherwise the second kill could interrupt
        // their first webhook call, which Convoy must then repeat.
        List<KillCell> beforeTheirCall = ofOne.stream()
                .filter(cell -> cell.kind().callsWebhook() && !isUnknown(cell.point()))
                .toList();

        CompletableFuture<Void> oneIsBack = kill(one);
        release(ofOne.stream().filter(cell -> !beforeTheirCall.contains(cell)).toList());
        long killed = System.nanoTime();
        awaitThat("taken over", () -> runs.listHeldBy(other, ofOne).size() + ended(ofOne) > 0);
        LOG.infof("The first run went on elsewhere %d ms after kill -9", (System.nanoTime() - killed) / 1_000_000);
        // It stays down until the runs have ended, so that no takeover can repeat a call.
        other.kill();
        release(ofOther);
        release(beforeTheirCall);

        oneIsBack.join();
        awaitEnd(cells.stream().map(KillCell::run).toList());
        other.restart();
        for (KillCell cell : cells) {
            happenedOnce(cell);
        }
    }

    @Test
    @Order(2)
    void anInstanceSuspendedBeyondItsLeaseWritesNothingWhenItResumes() throws Exception {
        KillCell cell = new KillCell(RunId.random(), KillKind.WEBHOOK, KillPoint.AFTER_EFFECT);
        hang(List.of(cell));
        TestInstance asleep = holder(cell);
        TestInstance awake = asleep == one ? other : one;

        asleep.suspend();
        awaitThat("taken over", () -> !runs.listHeldBy(awake, List.of(cell)).isEmpty());
        release(List.of(cell));
        awaitEnd(List.of(cell.run()));
        asleep.resume();

        awaitThat("refused", () -> asleep.readLog().contains(cell.run() + " has moved on since epoch"));
        happenedOnce(cell);
    }

    @Test
    @Order(3)
    void aDatabaseThatIsKilledAtItsCommitsLosesNothingAndDoublesNothing() throws Exception {
        WebhookOnlyRuns webhookRuns = WebhookOnlyRuns.start(30, one.client(), runs, world);
        awaitThat("under way", webhookRuns::areUnderWay);

        postgres.kill();
        postgres.restart();
        connect();

        awaitThat("all ended", () -> webhookRuns.haveSucceeded(runs));
        webhookRuns.assertEachStepHappenedOnce(runs);
    }

    @Test
    @Order(4)
    void theRunContinuesAfterConvoyIsKilledAtTheCommitOfAnOutcome() throws Exception {
        List<KillKind> kinds = "all".equals(System.getProperty("convoy.kills"))
                ? Arrays.asList(KillKind.values())
                : List.of(KillKind.PROVISION);
        for (KillKind kind : kinds) {
            KillCell cell = new KillCell(RunId.random(), kind, KillPoint.AT_COMMIT_OF_SETTLEMENT);
            hang(List.of(cell));

            CompletableFuture<Void> isBack = kill(holder(cell));
            release(List.of(cell));

            awaitEnd(List.of(cell.run()));
            happenedOnce(cell);
            isBack.join();
        }
    }

    @Test
    @Order(5)
    void theAuditRecordIsIntact() {
        assertThat(other.client().get("/audit/verification").path("intact").asBoolean())
                .isTrue();
    }

    private static List<KillCell> cells(KillPoint... points) {
        List<KillCell> cells = new ArrayList<>();
        for (KillKind kind : KillKind.values()) {
            Stream.of(points)
                    .filter(point -> point != KillPoint.AFTER_EFFECT || kind.hasExternalEffect())
                    .forEach(point -> cells.add(new KillCell(RunId.random(), kind, point)));
        }
        return cells;
    }

    /** Starts the runs and returns when each hangs where it shall. */
    private static void hang(List<KillCell> cells) throws Exception {
        for (KillCell cell : cells) {
            if (cell.point() == KillPoint.AFTER_EFFECT) {
                world.holdResponse(cell);
            } else {
                faults.armFault(cell);
            }
        }
        runs.startRuns(one.client(), cells);
        for (KillCell cell : cells) {
            awaitThat(cell.toString(), () -> hangs(cell));
        }
    }

    private static boolean hangs(KillCell cell) throws SQLException, IOException {
        return cell.point() == KillPoint.AFTER_EFFECT ? world.hasEffectHappened(cell) : faults.isWaiting(cell);
    }

    private static void release(List<KillCell> cells) throws SQLException, IOException {
        for (KillCell cell : cells) {
            if (cell.point() == KillPoint.AFTER_EFFECT) {
                world.releaseResponse(cell);
            } else {
                faults.releaseFault(cell);
            }
        }
    }

    /** It comes back by itself. */
    private static CompletableFuture<Void> kill(TestInstance instance) {
        instance.kill();
        return CompletableFuture.runAsync(instance::restart);
    }

    private static TestInstance holder(KillCell cell) throws SQLException {
        return runs.listHeldBy(one, List.of(cell)).isEmpty() ? other : one;
    }

    private static long ended(List<KillCell> cells) throws SQLException {
        return runs.readStates(cells.stream().map(KillCell::run).toList()).stream()
                .filter(KillMatrixIT::isFinal)
                .count();
    }

    private static void awaitEnd(List<RunId> started) {
        awaitThat("all ended", () -> runs.readStates(started).stream().allMatch(KillMatrixIT::isFinal));
    }

    private static boolean isFinal(String state) {
        return state.equals("SUCCEEDED") || state.equals("ROLLED_BACK");
    }

    private static void happenedOnce(KillCell cell) throws SQLException, IOException {
        String done = KillCell.FIRST_STEP + " " + cell.direction() + " 1 DONE";
        assertThat(runs.readAttempts(cell.run()))
                .as("%s", cell)
                .containsOnlyOnce(done)
                .allMatch(text -> text.endsWith(" 1 DONE"));
        assertThat(runs.readAuditedSteps(cell.run()))
                .as("%s", cell)
                .doesNotHaveDuplicates()
                .contains(KillCell.FIRST_STEP);
        if (cell.kind().callsWebhook()) {
            assertThat(world.deliveries().get(cell.webhookId(KillCell.FIRST_STEP)))
                    .as(() -> "deliveries of one id, " + cell + ", logged as " + readLogOf(cell))
                    .isBetween(1, isUnknown(cell.point()) ? 3 : 1);
        } else if (cell.kind().hasExternalEffect()) {
            assertThat(world.readProvisionerEffects().stream().filter(effect -> effect.endsWith(" " + cell.node())))
                    .as("%s", cell)
                    .containsExactly((cell.kind() == KillKind.RETIRE ? "retire " : "provide ") + cell.node());
        }
    }

    /** If Convoy cannot know whether the webhook received the first call, it repeats the call with the same id. */
    private static boolean isUnknown(KillPoint point) {
        return point == KillPoint.AFTER_EFFECT || point == KillPoint.IN_SETTLEMENT;
    }

    private static void awaitThat(String what, Callable<Boolean> condition) {
        await(what)
                .atMost(LONGEST)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .until(condition);
    }

    private static List<String> readLogOf(KillCell cell) {
        return Stream.of(one, other)
                .flatMap(instance -> instance.readLog().lines())
                .filter(line -> line.contains(cell.run().toString().substring(0, 8)))
                .toList();
    }
}

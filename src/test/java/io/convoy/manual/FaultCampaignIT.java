package io.convoy.manual;

import static io.convoy.manual.CampaignOperator.STEP_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.convoy.manual.CampaignFaults.Fault;
import io.convoy.manual.CampaignFaults.Kind;
import io.convoy.manual.CampaignOperator.RunView;
import io.convoy.migration.execution.notes.NetworkFault;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Moves real clusters between two networks under client load, with faults at random steps. A move with an odd seed ends
 * on the new side, and one with an even seed is rolled back at the point of no return. The seed fixes the faults and
 * their steps, but not the servers' timing.
 *
 * <p>{@code -Dconvoy.campaign=kraft:7,cassandra:2} selects the moves, and {@code -Dconvoy.campaign.faults} the faults of each.
 */
@Tag("nightly")
@ExtendWith(OnLabHosts.class)
class FaultCampaignIT {

    /** After this long, gossip has convicted a silent node and Kafka has shrunk its in-sync replicas. */
    private static final Duration SHORTEST_OUTAGE = Duration.ofSeconds(40);

    @RegisterExtension
    final OperatorShell shell = new OperatorShell(CampaignCluster.NAME);

    private final RunObserver observer = new RunObserver(shell, CampaignCluster.NAME);

    static Stream<String> moves() {
        return Stream.of(System.getProperty(
                        "convoy.campaign",
                        "cassandra:1,cassandra:16,kraft:3,kraft:4,zookeeper:5,zookeeper:6,mirror:7,mirror:8")
                .split(",", -1));
    }

    @BeforeEach
    void downloadServersAndClients() {
        OrdersCluster.download(shell);
        ShopClients.build(shell);
        shell.run("for version in 2.8.2 " + KafkaCampaignCluster.KRAFT_VERSION
                + "; do echo $version > ../kafka-version; \"$TEST_SCRIPTS/kafka/run-class\" -version; done");
    }

    @ParameterizedTest
    @MethodSource("moves")
    void aMoveSurvivesItsFaults(String move) throws Exception {
        int seed = Integer.parseInt(move.substring(move.indexOf(':') + 1));
        boolean goesForward = seed % 2 == 1;
        CampaignCluster cluster = createCluster(move.substring(0, move.indexOf(':')));
        CampaignFaults faults = new CampaignFaults(shell, new LabHosts(shell), cluster);
        System.out.println(move + " runs in " + shell.root());
        CampaignOperator operator = CampaignOperator.startRun(shell, cluster, faults);
        CampaignRoute route = new CampaignRoute(operator.readRun().steps(), goesForward);
        List<Fault> schedule =
                route.drawFaults(new SplittableRandom(seed), Integer.getInteger("convoy.campaign.faults", 8));

        int injected = 0;
        try (TruthWatch truth = new TruthWatch(observer, operator, faults)) {
            while (injected < schedule.size()
                    && !operator.advanceTo(schedule.get(injected).position(), route)
                            .isFinal()) {
                Fault fault = schedule.get(injected++);
                System.out.println("fault " + injected + ": " + fault + " at "
                        + operator.readRun().describe());
                faults.inject(fault, injected);
                sustain(
                        fault,
                        injected < schedule.size() ? schedule.get(injected).position() : Integer.MAX_VALUE,
                        route,
                        operator);
                faults.heal(fault, operator.readRun().isFinal());
                await("the end of the diagnosis")
                        .atMost(STEP_TIMEOUT)
                        .pollInterval(Duration.ofSeconds(2))
                        .until(this::readDiagnosis, String::isEmpty);
            }

            assertThat(operator.advanceTo(Integer.MAX_VALUE, route).state())
                    .isEqualTo(goesForward ? "SUCCEEDED" : "ROLLED_BACK");
            truth.assertOnlyTrueStatements();
        }
        cluster.assertDataAndAccess(goesForward);
        String evidence = observer.readEvidence().toString();
        assertThat(evidence).doesNotContain("step.overridden", "step.waived", "step.loss-accepted");
        assertThat(evidence.contains("Outages, network faults") || !cluster.haveClientsSuffered())
                .as("the evidence mentions the clients' outage")
                .isTrue();
        System.out.println(move + " passed with " + injected + " faults and " + operator.retries() + " retries");
    }

    private CampaignCluster createCluster(String kind) {
        return switch (kind) {
            case "cassandra" -> new CassandraCampaignCluster(shell, 16);
            case "kraft", "zookeeper" ->
                new KafkaCampaignCluster(shell, kind.equals("zookeeper"), "kafka-shared-cluster");
            case "mirror" -> new KafkaCampaignCluster(shell, false, "kafka-mirror-maker");
            default ->
                throw new IllegalArgumentException("The kinds are cassandra, kraft, zookeeper and mirror, not " + kind);
        };
    }

    /** Lets the run work against the fault until Convoy has named it. The run is paused where the next fault is due. */
    private void sustain(Fault fault, int nextPosition, CampaignRoute route, CampaignOperator operator)
            throws IOException {
        long start = System.nanoTime();
        RunView first = operator.readRun();
        if (first.state().matches("PAUSED|NEEDS_ATTENTION")) {
            operator.request(first.state().equals("PAUSED") ? "resume" : "retry");
        }
        await().atMost(STEP_TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            RunView run = operator.readRun();
            if (route.positionOf(run) >= Math.max(nextPosition, route.positionOf(first) + 1)
                    && !run.state().matches("PAUSED|NEEDS_ATTENTION")) {
                operator.request("pause");
            }
            Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
            return run.isFinal()
                    || elapsed.compareTo(fault.kind().duration) >= 0
                    || (elapsed.compareTo(SHORTEST_OUTAGE) >= 0 && isCauseNamed());
        });
        String diagnosis = readDiagnosis();
        System.out.println(
                "  after " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s: "
                        + observer.getJson("/clusters/" + CampaignCluster.NAME + "/explain")
                                .path("text")
                                .asText());
        if (fault.kind() == Kind.ISOLATED_CONVOY && !operator.readRun().isFinal()) {
            assertThat(diagnosis)
                    .as("the diagnosis while only Convoy is cut off")
                    .isEqualTo("CONVOY_CUT_OFF");
        }
        if (fault.kind() == Kind.CUT_LINK && route.positionOf(first) == route.copyPosition()) {
            assertThat(diagnosis)
                    .as("the diagnosis of a cut during the copy")
                    .isIn("SITES_CUT_OFF", "PORT_CLOSED", "MIRROR_STALLED");
        }
    }

    /** A missing leader is only a symptom, which can be confirmed before its cause. */
    private boolean isCauseNamed() throws IOException {
        return !List.of("", NetworkFault.Kind.NO_LEADER.name()).contains(readDiagnosis());
    }

    private String readDiagnosis() throws IOException {
        String code = observer.getJson("/clusters/" + CampaignCluster.NAME + "/explain")
                .path("keptBy")
                .asText();
        return Stream.of(NetworkFault.Kind.values())
                        .anyMatch(kind -> kind.name().equals(code))
                ? code
                : "";
    }
}

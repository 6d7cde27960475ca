package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.common.base.StepId;
import io.convoy.engine.cassandra.ring.SchemaAgreement;
import io.convoy.manual.CampaignFaults.Fault;
import io.convoy.manual.CampaignFaults.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The operator of a fault campaign, who answers questions, moves clients and retries, but never waives or overrides. */
final class CampaignOperator {

    /** After two failures of nodes in a row, a pass waits 15 minutes for further ones. */
    static final Duration STEP_TIMEOUT = Duration.ofMinutes(25);

    private static final int MAX_RETRIES = 30;
    private static final Pattern NODES_OF_VERSION = Pattern.compile(" on ([\\d., ]*\\d)");

    private final OperatorShell shell;
    private final CampaignCluster cluster;
    private final CampaignFaults faults;
    private final RunObserver observer;
    private final String path;
    private final Set<String> actedSteps = new HashSet<>();
    private int retries;

    /** When each schema disagreement was first seen since the last fault. A run has no reason while it is polled. */
    private final Map<String, Long> disagreementsSince = new HashMap<>();

    /** The run as the API shows it. */
    record RunView(JsonNode json, List<JsonNode> steps) {
        String state() {
            return json.path("state").asText();
        }

        boolean isFinal() {
            return state().equals("SUCCEEDED") || state().equals("ROLLED_BACK");
        }

        boolean isUndoing() {
            return steps.stream().anyMatch(step -> step.path("status").asText().startsWith("UNDO"));
        }

        /** Returns the index of the step that the run has begun last, or is undoing. */
        int index() {
            List<String> statuses =
                    steps.stream().map(step -> step.path("status").asText()).toList();
            return isUndoing()
                    ? IntStream.range(0, steps.size())
                            .filter(index -> statuses.get(index).startsWith("UNDO"))
                            .min()
                            .orElseThrow()
                    : IntStream.range(0, steps.size())
                            .filter(index -> !statuses.get(index).equals("PENDING"))
                            .max()
                            .orElse(0);
        }

        String describe() {
            return (isUndoing() ? "the undo of " : "")
                    + steps.get(index()).path("id").asText();
        }
    }

    private CampaignOperator(
            OperatorShell shell, CampaignCluster cluster, CampaignFaults faults, RunObserver observer) {
        this.shell = shell;
        this.cluster = cluster;
        this.faults = faults;
        this.observer = observer;
        this.path = "/runs/"
                + await().atMost(Duration.ofMinutes(3))
                        .until(() -> observer.getJson("/runs").at("/items/0/id").asText(), id -> !id.isEmpty());
    }

    /** Starts the cluster and Convoy, and then the approved plan. */
    static CampaignOperator startRun(OperatorShell shell, CampaignCluster cluster, CampaignFaults faults)
            throws Exception {
        shell.run(shell.localize("""
                export PATH=/opt/convoy:$PATH PROVISION_PORT_TIMEOUT=150
                cp -r /opt/convoy/docs/examples/provisioners .
                export CONVOY_PROVISION_PROVISIONERS_SHELL_COMMAND=$PWD/provisioners/wrapper.py,shell
                """));
        shell.saveFile("inventory.yaml", cluster.start());
        shell.saveFile("program.yaml", "waves: [{name: pilot, clusters: [" + CampaignCluster.NAME + "]}]");
        shell.run(
                "export CONVOY_PROVISION_PROVISIONERS_SHELL_ENVIRONMENT=PATH=/usr/bin:/bin,PROVISION_PORT_TIMEOUT,SECRET$(printf ',%s' ${!CLICKS_KAFKA_@} HOME)");
        faults.startConvoy();
        shell.run("convoy import inventory.yaml; convoy program program.yaml");
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> shell.run("convoy plan %s; convoy approve %<s".formatted(CampaignCluster.NAME)));
        shell.run("convoy wave start pilot");
        return new CampaignOperator(shell, cluster, faults, new RunObserver(shell, CampaignCluster.NAME));
    }

    RunView readRun() throws IOException {
        JsonNode run = observer.getJson(path);
        return new RunView(run, run.path("steps").valueStream().toList());
    }

    /** Attends to the run until it has reached a position or its end. */
    RunView advanceTo(int position, CampaignRoute route) throws IOException {
        disagreementsSince.clear();
        RunView run = readRun();
        while (!run.isFinal() && route.positionOf(run) < position) {
            int from = route.positionOf(run);
            run = await("the end of " + run.describe())
                    .atMost(STEP_TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(
                            () -> {
                                RunView current = readRun();
                                if (route.isAtTurn(current)) {
                                    request("rollback");
                                } else if (route.positionOf(current) < position) {
                                    attend(current);
                                }
                                return current;
                            },
                            current -> current.isFinal() || route.positionOf(current) != from);
        }
        return run;
    }

    /** Does whatever the run is waiting for. */
    private void attend(RunView run) throws Exception {
        JsonNode step = run.steps().get(run.index());
        restartNodeWithOldSchema(run.json().path("reason").asText());
        if (run.state().equals("PAUSED")) {
            request("resume");
        } else if (run.state().equals("NEEDS_ATTENTION")) {
            System.out.println("  retry at " + run.describe() + ": "
                    + run.json().path("reason").asText());
            assertThat(++retries).as("retries").isLessThanOrEqualTo(MAX_RETRIES);
            request("retry");
        } else if (step.path("status").asText().matches("UNDER_WAY|UNDOING")
                && step.hasNonNull("progress")
                && !step.path("progress").hasNonNull("gateClosure")) {
            answer(run, step);
        }
    }

    /** Follows Convoy's remedy. The node that has missed a change is taken to be one with the rarest schema version. */
    private void restartNodeWithOldSchema(String reason) throws Exception {
        long now = System.nanoTime();
        if (reason.contains(SchemaAgreement.REMEDY)
                && Duration.ofNanos(now - disagreementsSince.computeIfAbsent(reason, first -> now))
                                .toMinutes()
                        >= 3) {
            String address = NODES_OF_VERSION
                    .matcher(reason)
                    .results()
                    .map(version -> version.group(1).split(", ", -1))
                    .min(Comparator.comparingInt(nodes -> nodes.length))
                    .orElseThrow()[0];
            System.out.println("  restart of " + address + ": " + reason);
            Fault restart = new Fault(Kind.CRASHED_MACHINE, 0, address);
            faults.inject(restart, 0);
            faults.heal(restart, false);
            disagreementsSince.clear();
        }
    }

    private void answer(RunView run, JsonNode step) throws Exception {
        String id = step.path("id").asText();
        if (!step.path(run.isUndoing() ? "undo" : "kind")
                .asText()
                .matches("gate|leave-clients|await-writes|point-of-no-return")) {
            return;
        }
        if (actedSteps.add(run.describe())) {
            cluster.actOn(new StepId(id).word(), run.isUndoing());
        }
        request("steps/" + id + "/confirmation");
    }

    /** Returns whether Convoy has accepted the request. It may refuse one because the run has just moved on. */
    boolean request(String action) {
        return shell.execute(
                                "curl --silent --fail --output /dev/null -H 'Content-Type: application/json' -d '{}' $CONVOY_URL/api/v1"
                                        + path + "/" + action)
                        .exitCode()
                == 0;
    }

    int retries() {
        return retries;
    }
}

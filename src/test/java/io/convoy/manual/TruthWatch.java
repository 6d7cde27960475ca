package io.convoy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.manual.CampaignOperator.RunView;
import io.convoy.migration.nodestatus.NodeLifecycle;
import io.convoy.simulation.search.NodeClaims;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Compares the nodes that Convoy names as down with the faults that a test has injected, once a second. */
final class TruthWatch implements AutoCloseable {

    /** A server needs time to start, and Convoy's polls time out slowly. */
    private static final Duration AFTEREFFECT = Duration.ofMinutes(3);

    private final RunObserver observer;
    private final CampaignOperator operator;
    private final CampaignFaults faults;
    private final Set<String> falseStatements = ConcurrentHashMap.newKeySet();
    private final Set<String> namedNodes = ConcurrentHashMap.newKeySet();
    private final AtomicInteger samples = new AtomicInteger();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sampling;

    TruthWatch(RunObserver observer, CampaignOperator operator, CampaignFaults faults) {
        this.observer = observer;
        this.operator = operator;
        this.faults = faults;
        this.sampling = timer.scheduleWithFixedDelay(this::sample, 0, 1, TimeUnit.SECONDS);
    }

    /** Asserts that no healthy node was named, and returns those that were rightly named. */
    Set<String> assertOnlyTrueStatements() {
        assertThat(sampling).isNotDone();
        assertThat(samples).hasPositiveValue();
        assertThat(falseStatements).isEmpty();
        System.out.println(samples + " samples have named these nodes as down or missing: " + namedNodes);
        return namedNodes;
    }

    private void sample() {
        try {
            JsonNode status = observer.getJson("/clusters/" + CampaignCluster.NAME + "/status");
            RunView run = operator.readRun();
            for (JsonNode condition : run.json().required("conditions")) {
                String code = condition.required("code").asText();
                if (NodeClaims.claimsDown(code)
                        || (NodeClaims.claimsMissing(code) && !faults.wereServersCutOff(AFTEREFFECT))) {
                    check(
                            condition.path("subject").asText() + " "
                                    + condition.required("text").asText(),
                            run);
                }
            }
            for (JsonNode node : status.required("nodes")) {
                if (NodeClaims.claimsDown(
                        NodeLifecycle.valueOf(node.required("lifecycle").asText()))) {
                    check(
                            node.path("name").asText() + " is "
                                    + node.path("lifecycle").asText(),
                            run);
                }
            }
            samples.incrementAndGet();
        } catch (IOException e) {
            // The test may have killed Convoy.
            System.out.println("  no sample: " + e);
        }
    }

    private void check(String statement, RunView run) {
        boolean isPastReturn = run.steps().stream()
                .anyMatch(step -> step.path("kind").asText().equals("point-of-no-return")
                        && step.path("status").asText().equals("DONE"));
        List<String> removedByRun =
                run.isUndoing() ? CampaignCluster.NEW_NODES : isPastReturn ? CampaignCluster.OLD_NODES : List.of();
        for (String address : NodeClaims.listAddresses(
                "", statement.replaceAll("old-(\\d)", "10.2.1.$1").replaceAll("new-(\\d)", "10.2.2.$1"))) {
            if (faults.wasDown(address, AFTEREFFECT)) {
                namedNodes.add(address);
            } else if (!removedByRun.contains(address)) {
                falseStatements.add(address + " runs at " + run.describe() + ", but Convoy says: " + statement);
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

package io.convoy.engine.kafka.zookeeper;

import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.ForkMetadata;
import io.convoy.migration.plan.model.PlannedServer;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Builds the instructions for an operator who stops and starts the new ZooKeeper servers by hand during a fork, which
 * splits these servers off from the old ensemble into a separate one.
 */
record ForkInstructions(ForkMetadata step, StepContext context) {

    private static final String TITLE = "Reconfigure the ZooKeeper servers";
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * Asks the operator to stop one new ZooKeeper server and leave it stopped. Another new server keeps serving the
     * brokers meanwhile.
     */
    Outcome askToStop(PlannedServer server, String instruction) {
        return askOperator(
                "Stop " + server.node(),
                instruction,
                "Leave it stopped until Convoy asks for it, and disable its service so that a reboot does not start it. Keep the other new ZooKeeper servers as they are.");
    }

    Outcome askToStart(PlannedServer server, String instruction) {
        return askOperator(
                "Start " + server.node() + " with its new zoo.cfg",
                instruction,
                describeConfigReplacement(server)
                        + " Enable its service again. Start no other server yet. It serves no requests until a majority, with "
                        + step.servers().get(0).node() + ", has the new file.");
    }

    /**
     * Asks the operator to restart the anchor, which is the last new ZooKeeper server that still serves the brokers.
     * The brokers have no ZooKeeper while it is down. Stop and start are therefore one instruction, so that the
     * operator does not wait for Convoy in between.
     */
    Outcome askToRestartAnchor(PlannedServer server) {
        return askOperator(
                "Restart " + server.node() + " with its new zoo.cfg",
                "First make sure that no stopped new server can start by itself. With its old file it would give brokers other metadata than the rest.",
                describeConfigReplacement(server),
                "Then stop " + server.node() + " (" + server.endpoint()
                        + ") and start it again at once. The brokers have"
                        + " no ZooKeeper in between: clients keep working, but no partition can get a new leader.",
                "If you have done this already, the server came back with the old file: it still observes the old"
                        + " ensemble.");
    }

    Outcome askToFixConfiguration(List<PlannedServer> servers) {
        return askToRestart(
                "Not running with the new zoo.cfg: " + joinNames(servers)
                        + " came back with the old members, as an observer or standalone",
                servers);
    }

    Outcome reportNoLeader(List<PlannedServer> servers, Duration waitTime) {
        return askToRestart(
                joinNames(servers) + " found no leader in " + waitTime.toSeconds()
                        + " s. Most likely a zoo.cfg still has old"
                        + " server lines, or the quorum and election ports are closed between the new servers",
                servers);
    }

    private Outcome askToRestart(String summary, List<PlannedServer> servers) {
        return Outcome.NeedsOperator.of(
                KafkaCode.ENSEMBLE_WORK_AWAITED,
                TITLE,
                summary,
                servers.stream()
                        .map(server -> describeConfigReplacement(server) + " Then restart it.")
                        .toList(),
                POLL_INTERVAL);
    }

    private String describeConfigReplacement(PlannedServer server) {
        return "Replace the whole zoo.cfg of " + server.node() + " with DIR/" + server.node() + "/" + context.step()
                + "/zoo.cfg, which 'convoy orders " + context.cluster().name() + " --write DIR' writes. The old"
                + " server lines, peerType and dynamicConfigFile must go; delete any zoo.cfg.dynamic* file too. Keep the"
                + " data directory and its myid.";
    }

    private static Outcome askOperator(String summary, String... instructions) {
        return Outcome.NeedsOperator.of(
                KafkaCode.ENSEMBLE_WORK_AWAITED, TITLE, summary, List.of(instructions), POLL_INTERVAL);
    }

    private static String joinNames(List<PlannedServer> servers) {
        return servers.stream().map(PlannedServer::node).collect(Collectors.joining(", "));
    }
}

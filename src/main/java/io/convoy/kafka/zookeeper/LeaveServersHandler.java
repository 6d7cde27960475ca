package io.convoy.kafka.zookeeper;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StatelessHandler;
import io.convoy.execution.run.StepContext;
import io.convoy.inventory.model.Endpoint;
import io.convoy.kafka.model.ServerState.Condition;
import io.convoy.plan.model.KafkaStep.LeaveServers;
import io.convoy.plan.model.PlannedServer;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;

/**
 * Waits until the old ZooKeeper servers have stopped. They have no vote any more, but they follow the leader as long as
 * they run.
 */
@Singleton
class LeaveServersHandler implements StatelessHandler<LeaveServers> {

    private static final Duration SOON = Duration.ofSeconds(2);

    @Override
    public Class<LeaveServers> stepType() {
        return LeaveServers.class;
    }

    @Override
    public Outcome advance(LeaveServers step, StepContext context) {
        List<Endpoint> running = step.leaving().stream()
                .map(PlannedServer::parsedEndpoint)
                .filter(server -> !FourLetterCommands.state(server).is(Condition.SILENT))
                .toList();
        if (!running.isEmpty()) {
            return Outcome.waiting("ZooKeeper servers " + running + " are still running: stop them", SOON);
        }
        List<String> doubts =
                SeparationProof.standing(step.servers(), List.of()).doubts();
        return doubts.isEmpty()
                ? Outcome.done("The ZooKeeper servers " + names(step.leaving()) + " no longer answer; only "
                        + names(step.servers()) + " follow the ensemble's leader")
                : Outcome.waiting(
                        "Of the ensemble of " + names(step.servers()) + ": " + String.join("; ", doubts), SOON);
    }

    private static List<String> names(List<PlannedServer> servers) {
        return servers.stream().map(PlannedServer::endpoint).toList();
    }
}

package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.connection.BrokerCordon;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.KafkaView;
import io.convoy.engine.kafka.model.KafkaView.LiveBroker;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.MovePartitions;
import java.util.ArrayList;
import java.util.List;

/**
 * Cordons and uncordons brokers, so that Kafka places new partitions on the destination of a reassignment and not on
 * the emptied brokers.
 */
record ReassignmentCordons(MovePartitions step, LiveCluster liveCluster, KafkaView view) {

    /**
     * Allows Kafka to place replicas on these brokers again. A step cordons the brokers that it has emptied, so this
     * must be called before partitions move back to them.
     */
    void uncordon(List<BrokerId> brokers) {
        liveCluster.withAdmin(BrokerCordon::new).uncordonBrokers(brokers);
    }

    /**
     * Cordons the live source brokers once they are empty, so that Kafka places no new partition on them. Returns the
     * outcome with an evidence line that names the cordoned brokers.
     */
    Outcome.Done cordonSourceBrokers(Outcome.Done done, StepContext context) {
        List<BrokerId> cordoned = liveCluster.withAdmin(BrokerCordon::new).cordonBrokers(filterLive(step.source()));
        if (cordoned.isEmpty()) {
            return done;
        }
        List<String> evidence = new ArrayList<>(done.evidence());
        evidence.add("Kafka places no new partition on brokers " + cordoned + " (cordoned.log.dirs)");
        List<Integer> down = step.destination().stream()
                .filter(broker -> view.findBroker(broker).isEmpty())
                .toList();
        if (context.direction() == RunState.Direction.BACK && !down.isEmpty()) {
            context.notes().put(LeftoverCordons.KEY, new LeftoverCordons(down));
            evidence.add(
                    "Brokers " + down
                            + " are down and may still be cordoned. If they return after the new nodes are gone, delete their cordoned.log.dirs with kafka-configs.sh");
        }
        return new Outcome.Done(evidence);
    }

    List<BrokerId> filterLive(List<Integer> brokers) {
        return view.brokers().stream()
                .map(LiveBroker::id)
                .filter(broker -> brokers.contains(broker.value()))
                .toList();
    }
}

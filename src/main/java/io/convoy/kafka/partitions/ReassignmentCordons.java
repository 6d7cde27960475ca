package io.convoy.kafka.partitions;

import io.convoy.execution.run.Outcome;
import io.convoy.kafka.client.BrokerCordon;
import io.convoy.kafka.client.LiveCluster;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.util.ArrayList;
import java.util.List;

/**
 * Cordons and uncordons brokers, so that Kafka places new partitions on the destination of a reassignment and not on
 * the emptied brokers.
 */
record ReassignmentCordons(MovePartitions step, LiveCluster liveCluster, KafkaView view) {

    /** Uncordons brokers. This must happen before partitions move to brokers that an earlier step has emptied. */
    void uncordon(List<BrokerId> brokers) {
        liveCluster.withAdmin(BrokerCordon::new).uncordonBrokers(brokers);
    }

    /** Cordons the live source brokers once they are empty, and adds that to the evidence. */
    Outcome.Done cordonSourceBrokers(Outcome.Done done) {
        List<BrokerId> cordoned = liveCluster.withAdmin(BrokerCordon::new).cordonBrokers(filterLive(step.source()));
        if (cordoned.isEmpty()) {
            return done;
        }
        List<String> evidence = new ArrayList<>(done.evidence());
        evidence.add("Kafka places no new partition on brokers " + cordoned + " (cordoned.log.dirs)");
        return new Outcome.Done(evidence);
    }

    List<BrokerId> filterLive(List<Integer> brokers) {
        return view.brokers().stream()
                .map(LiveBroker::id)
                .filter(broker -> brokers.contains(broker.value()))
                .toList();
    }
}

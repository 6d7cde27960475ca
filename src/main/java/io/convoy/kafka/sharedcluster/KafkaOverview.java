package io.convoy.kafka.sharedcluster;

import io.convoy.base.ByteSize;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.KafkaView.LiveBroker;
import io.convoy.kafka.model.MovingNodes;
import io.convoy.plan.model.Overview;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/** Builds the overview of a Kafka cluster that is shown to a plan's reviewers. */
public final class KafkaOverview {

    private KafkaOverview() {}

    public static Overview of(MovingNodes nodes, Optional<KafkaView> seen) {
        Map<String, ByteSize> free = seen.stream()
                .flatMap(view -> view.brokers().stream())
                .map(LiveBroker::free)
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder())
                .map(least -> Map.of(nodes.source().name(), least))
                .orElse(Map.of());
        return Overview.of(
                nodes.cluster(), free, seen.map(KafkaView::dataByTopic).orElse(Map.of()));
    }
}

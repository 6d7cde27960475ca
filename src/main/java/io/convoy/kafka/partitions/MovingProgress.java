package io.convoy.kafka.partitions;

import io.convoy.base.ByteSize;
import io.convoy.base.DurationText;
import io.convoy.execution.run.Progress;
import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.KafkaView;
import io.convoy.kafka.model.PartitionState;
import io.convoy.kafka.reassignment.RollingMoves;
import io.convoy.plan.model.KafkaStep.MovePartitions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Builds the progress of a reassignment that is shown to operators.
 *
 * @param partitions the number of partitions in the cluster
 * @param bytes the size of all their replicas
 * @param parts the replica count of each new broker at the last full scan
 */
record MovingProgress(int partitions, long bytes, List<Progress.Part> parts) {

    static MovingProgress of(KafkaView view, MovePartitions step) {
        Map<BrokerId, Integer> replicas = new HashMap<>();
        long bytes = 0;
        for (PartitionState partition : view.partitions()) {
            List<BrokerId> present = partition.replicas().present();
            present.forEach(broker -> replicas.merge(broker, 1, Integer::sum));
            bytes += partition.size().bytes() * present.size();
        }
        return new MovingProgress(
                view.partitions().size(),
                bytes,
                step.destination().stream()
                        .map(id -> new Progress.Part(
                                "broker " + id,
                                replicas.getOrDefault(new BrokerId(id), 0) + " replicas",
                                OptionalDouble.empty()))
                        .toList());
    }

    Progress after(RollingMoves moves, Optional<Duration> rest) {
        int open = moves.open();
        String detail = "%d of %d partitions have arrived, %d are moving"
                .formatted(partitions - open, partitions, moves.begun().size());
        String left = moves.left() == 0 ? "" : "; " + new ByteSize(moves.left()) + " left to copy";
        String ends = estimate(moves.left(), rest);
        double arrived = 1 - (double) open / Math.max(1, partitions);
        double copied = 1 - (double) moves.left() / Math.max(1, bytes);
        return Progress.of(detail + left + ends, (arrived + Math.max(0, copied)) / 2, parts);
    }

    /**
     * Describes the estimated copy time. The estimate excludes leader elections, which take time even when no bytes
     * remain.
     */
    static String estimate(long bytesLeft, Optional<Duration> rest) {
        return rest.filter(time -> bytesLeft > 0 && time.toSeconds() > 0)
                .map(time -> ", about " + DurationText.format(time) + " of copying")
                .orElse("");
    }
}

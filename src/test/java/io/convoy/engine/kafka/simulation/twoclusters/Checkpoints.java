package io.convoy.engine.kafka.simulation.twoclusters;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;

/** The offsets that a stream processor stores itself. It uses them in any cluster, and commits to Kafka only for monitoring. */
final class Checkpoints {

    private static final Pattern OFFSET = Pattern.compile("(\\w+)-([0-9]+)=([0-9]+)");

    final Map<TopicPartition, Long> offsets = new HashMap<>();

    void copyOfferedOffsets(String request) {
        OFFSET.matcher(request)
                .results()
                .forEach(offered -> offsets.put(
                        new TopicPartition(offered.group(1), Integer.parseInt(offered.group(2))),
                        Long.valueOf(offered.group(3))));
    }
}

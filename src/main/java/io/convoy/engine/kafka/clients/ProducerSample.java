package io.convoy.engine.kafka.clients;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The idempotent and transactional producers of a Kafka cluster at one moment.
 *
 * @param traces one summary for each producer whose state the brokers keep
 * @param failure the reason why the brokers did not list their producers; empty on success
 * @param topics the records of each topic, if they were counted
 */
public record ProducerSample(List<ProducerTrace> traces, Optional<String> failure, Map<String, TopicRecords> topics) {

    /** The sums of a topic's end offsets and of its {@linkplain ProducerReader#countAnonymousRecords anonymous records}. */
    public record TopicRecords(long all, long anonymous) {

        TopicRecords plus(TopicRecords other) {
            return new TopicRecords(all + other.all, anonymous + other.anonymous);
        }
    }

    public ProducerSample(List<ProducerTrace> traces, Optional<String> failure) {
        this(traces, failure, Map.of());
    }
}

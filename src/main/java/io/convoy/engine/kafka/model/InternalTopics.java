package io.convoy.engine.kafka.model;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Recognises the topics that belong to Kafka itself or to its tools. They are never migrated to another cluster. */
public final class InternalTopics {

    /** Redpanda's audit log. Its brokers write it, but its owner may have to keep the records. */
    public static final String AUDIT_LOG = "_redpanda.audit_log";

    private static final String MIRROR_PATTERN = "heartbeats|mm2.*\\.internal|.*\\.checkpoints\\.internal";

    /**
     * Matches the Cruise Control topics of a Strimzi cluster. They must count as internal because the brokers write
     * metrics to them continuously, so a step that waits for all writes to stop would never end.
     */
    private static final String CRUISE_CONTROL_PATTERN = "strimzi\\.cruisecontrol\\..*";

    /** Matches the topics to which Confluent's and Redpanda's brokers write by themselves. */
    private static final String VENDOR_PATTERN =
            "_confluent-(metrics|telemetry-metrics|tier-state|link-metadata)|_confluent_balancer_.*|_redpanda[._].*";

    /**
     * The regular expression for the names of internal topics, which Convoy also gives to MirrorMaker as the topics to
     * exclude. MirrorMaker cannot copy most of these topics under their original names anyway.
     */
    public static final String PATTERN =
            "__.*|\\..*|" + MIRROR_PATTERN + "|" + CRUISE_CONTROL_PATTERN + "|" + VENDOR_PATTERN;

    private static final Predicate<String> INTERNAL = Pattern.compile(PATTERN).asMatchPredicate();

    /** Matches the internal topics that are certain not to belong to an application. */
    private static final Predicate<String> KNOWN_SYSTEM_TOPIC = Pattern.compile(
                    "__(consumer_offsets|transaction_state|share_group_state|remote_log_metadata|strimzi.*|amazon_msk_canary.*)|.*\\.internal|"
                            + CRUISE_CONTROL_PATTERN + "|" + VENDOR_PATTERN)
            .asMatchPredicate();

    private InternalTopics() {}

    public static boolean isUserTopic(String topic) {
        return !INTERNAL.test(topic);
    }

    /** Returns whether the topic has an internal-looking name but may still belong to an application. */
    public static boolean isPossiblyUserTopic(String topic) {
        return INTERNAL.test(topic) && !KNOWN_SYSTEM_TOPIC.test(topic);
    }

    /** Returns whether MirrorMaker keeps its own state in this topic. */
    public static boolean isMirrorTopic(String topic) {
        return topic.matches(MIRROR_PATTERN);
    }
}

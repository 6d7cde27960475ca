package io.convoy.engine.kafka.throttle;

import io.convoy.engine.kafka.model.BrokerId;
import java.util.Locale;

/**
 * Identifies one replication throttle setting of a topic or a broker.
 *
 * @param name the topic name or the broker id
 */
record ThrottleSetting(Scope scope, String name, String key) implements Comparable<ThrottleSetting> {

    /** The topic key that lists the replicas that are throttled when they send as leaders. */
    static final String LEADER_REPLICAS = "leader.replication.throttled.replicas";

    /** The topic key that lists the replicas that are throttled when they receive as followers. */
    static final String FOLLOWER_REPLICAS = "follower.replication.throttled.replicas";

    /** The broker key for the bytes per second that its throttled leaders send. */
    static final String LEADER_RATE = "leader.replication.throttled.rate";

    /** The broker key for the bytes per second that its throttled followers receive. */
    static final String FOLLOWER_RATE = "follower.replication.throttled.rate";

    /** The kinds of resource to which a setting can belong. */
    enum Scope {
        TOPIC,
        BROKER
    }

    static ThrottleSetting ofTopic(String topic, String key) {
        return new ThrottleSetting(Scope.TOPIC, topic, key);
    }

    static ThrottleSetting ofBroker(BrokerId broker, String key) {
        return new ThrottleSetting(Scope.BROKER, broker.toString(), key);
    }

    boolean isTopicSetting() {
        return scope == Scope.TOPIC;
    }

    @Override
    public int compareTo(ThrottleSetting other) {
        int byResource = scope == other.scope ? name.compareTo(other.name) : scope.compareTo(other.scope);
        return byResource != 0 ? byResource : key.compareTo(other.key);
    }

    @Override
    public String toString() {
        return key + " of " + describeResource();
    }

    String describeResource() {
        return scope.name().toLowerCase(Locale.ROOT) + " " + name;
    }
}

package io.convoy.engine.kafka.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/**
 * The state of a fake Kafka cluster. Each topic has one partition. The cluster records the deletions that Convoy
 * requests, but does not make them.
 */
public final class FakeKafka {

    /** The prefix of the topics that an ACL hides from Convoy, once such a topic exists. */
    public static final String HIDDEN_PREFIX = "hr.";

    /** A topic and its only partition. */
    public static final class Topic {
        public final List<Integer> replicas;
        public final Map<String, String> settings = new TreeMap<>();
        public long endOffset;
        public Uuid id = Uuid.randomUuid();

        /** The committed offset of each consumer group. */
        public final Map<String, Long> committedOffsets = new TreeMap<>();

        /** The transactional id of the active producer; an empty text stands for one that is only idempotent. */
        public Optional<String> producer = Optional.empty();

        Topic(List<Integer> replicas, long endOffset) {
            this.replicas = replicas;
            this.endOffset = endOffset;
        }
    }

    public final List<Integer> liveBrokers = new ArrayList<>(List.of(1, 2, 3));
    public final Map<String, Topic> topics = new TreeMap<>();

    /** The source offset up to which MirrorMaker has copied each topic to this cluster. */
    public final Map<String, Long> copiedOffsets = new TreeMap<>();

    /** The topics and brokers that Convoy has tried to delete or unregister. */
    public final List<String> deletions = new ArrayList<>();

    public Topic addTopic(String name, long endOffset, Integer... replicas) {
        Topic topic = new Topic(List.of(replicas), endOffset);
        topics.put(name, topic);
        return topic;
    }

    boolean hasAcl() {
        return topics.keySet().stream().anyMatch(name -> name.startsWith(HIDDEN_PREFIX));
    }
}

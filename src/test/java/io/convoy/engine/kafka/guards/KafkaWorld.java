package io.convoy.engine.kafka.guards;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.guard.ModelWorld;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Step;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The base class of the simulated world of two Kafka clusters. It holds the plan, the steps without effect, and the
 * record of lost data.
 */
abstract class KafkaWorld implements ModelWorld, ClusterContents.Factory {

    static final Outcome DONE = Outcome.done();
    static final Outcome UNDER_WAY = Outcome.waiting("under way", Duration.ZERO);

    /** The tags of the steps that change no topic and no disk. */
    private static final Set<String> STEPS_WITHOUT_EFFECT = Set.of(
            "await-quiet",
            "await-writes",
            "copy-access",
            "drain-topics",
            "found-cluster",
            "gate",
            "join-networks",
            "leave-clients",
            "leave-groups",
            "measure-offsets",
            "mirror-topics",
            "name-clients",
            "point-of-no-return",
            "read-both",
            "read-there",
            "translate-groups");

    private final ChangePlan plan;
    private final Cluster cluster;

    /**
     * Maps each piece of destroyed data to the names of the losses that cover it. Accepting any one of them is enough.
     */
    private final Map<String, Set<String>> destroyedData = new TreeMap<>();

    KafkaWorld(ChangePlan plan, Cluster cluster) {
        this.plan = plan;
        this.cluster = cluster;
    }

    @Override
    public ChangePlan plan() {
        return plan;
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public List<String> findLostData(Set<String> acceptedLosses) {
        return destroyedData.entrySet().stream()
                .filter(data -> Collections.disjoint(data.getValue(), acceptedLosses))
                .map(Map.Entry::getKey)
                .toList();
    }

    void recordLoss(String data, Set<String> lossNames) {
        destroyedData.put(data, lossNames);
    }

    /**
     * Records that a topic's data was destroyed.
     *
     * @param worstCaseLoss the name of the worst-case loss of the guard that protects the topic
     */
    void recordLoss(SimulatedKafka.Topic topic, String worstCaseLoss) {
        Set<String> lossNames = new HashSet<>(Set.of("topic:" + topic.name, worstCaseLoss));
        if (topic.name.startsWith("hr.")) {
            lossNames.add("hidden-topics:" + SimulatedKafka.HIDDEN_PATTERN);
        }
        recordLoss(topic.name + " with " + worstCaseLoss, lossNames);
    }

    static Outcome advanceWithoutEffect(Step step) {
        if (!STEPS_WITHOUT_EFFECT.contains(step.tag())) {
            throw new AssertionError("The model does not know the step " + step.tag());
        }
        return DONE;
    }
}

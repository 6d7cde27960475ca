package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.engine.kafka.planning.DrainOutPlanBuilder;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.migration.plan.model.GeneralStep;
import io.convoy.migration.plan.model.KafkaStep;
import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.Strategy;
import io.convoy.simulation.search.World;
import java.util.ArrayList;
import java.util.List;

/** The simulator's two strategies that move clients to a second Kafka cluster. */
public abstract class TwoClusterStrategy implements Strategy {

    /** Copies the records. */
    public static final class MirrorMaker extends TwoClusterStrategy {

        @Override
        public String name() {
            return MirrorMakerPlanBuilder.STRATEGY;
        }
    }

    /** Lets the consumers read the source to its end. */
    public static final class DrainOut extends TwoClusterStrategy {

        @Override
        public String name() {
            return DrainOutPlanBuilder.STRATEGY;
        }
    }

    @Override
    public boolean includes(Strategy other) {
        return other instanceof TwoClusterStrategy;
    }

    @Override
    public List<Choice> listOptions() {
        return MoveOptions.CHOICES;
    }

    @Override
    public World createWorld(long seed, Chosen options) {
        return new TwoKafkaWorld(new MoveOptions(name(), options), seed);
    }

    @Override
    public List<Class<?>> listStepTypes() {
        List<Class<?>> types = new ArrayList<>(List.of(TwoClusterStep.class.getPermittedSubclasses()));
        types.addAll(List.of(
                GeneralStep.Gate.class,
                GeneralStep.Webhook.class,
                GeneralStep.PointOfNoReturn.class,
                GeneralStep.ProvisionNodes.class,
                GeneralStep.RetireNodes.class,
                KafkaStep.MeasureOffsets.class));
        types.remove(TwoClusterStep.LeaveSource.class);
        types.removeAll(
                this instanceof MirrorMaker
                        ? List.of(
                                TwoClusterStep.ReadBoth.class,
                                TwoClusterStep.DrainTopics.class,
                                TwoClusterStep.DropTopics.class)
                        : List.of(
                                TwoClusterStep.MirrorTopics.class,
                                TwoClusterStep.TranslateGroups.class,
                                TwoClusterStep.ReadThere.class,
                                TwoClusterStep.DropMirrorTopics.class));
        return types;
    }

    @Override
    public List<String> listObjections() {
        List<String> types = new ArrayList<>(List.of(
                "acl",
                "application",
                "authorizer",
                "existing-topic",
                "group",
                "hidden-topics",
                "machine",
                "offsets",
                "order",
                "progress",
                "quota",
                "replication-factor",
                "retention",
                "rights",
                "topic",
                "topic-settings",
                "user",
                "proof:access",
                "proof:ordered-backlog",
                "proof:topics"));
        if (this instanceof MirrorMaker) {
            types.add("proof:mirror");
            types.add("proof:moved-offsets");
            types.add("proof:repeated-copies");
        } else {
            types.add("proof:start-offsets");
        }
        return types;
    }
}

package io.convoy.engine.kafka.simulation.twoclusters;

import io.convoy.migration.plan.model.TwoClusterStep;
import io.convoy.simulation.search.Choice;
import io.convoy.simulation.search.Chosen;
import io.convoy.simulation.search.World;
import java.util.List;
import java.util.stream.Stream;

/** Moves a part of a Kafka cluster, or leaves an imitated service, by MirrorMaker or a drain-out. */
public final class PartialStrategy extends TwoClusterStrategy {
    private static final Choice METHOD = Choice.of("method", "mirror-maker", "drain-out");

    @Override
    public String name() {
        return "kafka-partial";
    }

    @Override
    public List<Choice> listOptions() {
        return Stream.of(MoveOptions.CHOICES, List.of(METHOD), Setup.CHOICES)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public World createWorld(long seed, Chosen options) {
        return new TwoKafkaWorld(new MoveOptions("kafka-" + options.text(METHOD), options, Setup.of(options)), seed);
    }

    @Override
    public List<Class<?>> listStepTypes() {
        return Stream.concat(
                        Stream.of(new MirrorMaker(), new DrainOut()).flatMap(whole -> whole.listStepTypes().stream()),
                        Stream.of(TwoClusterStep.LeaveSource.class))
                .distinct()
                .toList();
    }

    @Override
    public List<String> listObjections() {
        return Stream.concat(new MirrorMaker().listObjections().stream(), Stream.of("proof:spanning-groups"))
                .toList();
    }
}

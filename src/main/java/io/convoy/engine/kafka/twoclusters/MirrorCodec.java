package io.convoy.engine.kafka.twoclusters;

import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.ExistingTarget;
import io.convoy.inventory.model.Provisioning;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.plan.model.GeneralStep.ProvisionNodes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The codec of MirrorMaker's producer. It applies to all topics, and a consumer fails on a codec that it lacks, so there is none
 * unless the target names one. A run keeps its plan's codec, for which the destination was sized.
 */
public record MirrorCodec(String name) {

    public static final String SETTING = "compression.type";
    public static final MirrorCodec NONE = new MirrorCodec("none");

    private static final NoteKey<MirrorCodec> KEY = new NoteKey<>("kafka/mirror-codec", MirrorCodec.class);
    private static final Set<String> CODECS = Set.of("gzip", "snappy", "lz4", "zstd");

    /** Returns the choice in {@code target.topicSettings} or, for a new cluster, in {@code target.settings}. */
    public static Optional<MirrorCodec> findChosen(MigrationNodes nodes) {
        return Optional.ofNullable(nodes.existingTarget()
                        .map(ExistingTarget::topicSettings)
                        .orElseGet(() -> Provisioning.of(nodes.cluster()).serverSettings())
                        .get(SETTING))
                .map(value -> CODECS.contains(value) ? new MirrorCodec(value) : NONE);
    }

    static String propertyFor(String destination) {
        return destination + ".producer." + SETTING;
    }

    static void recordPlanned(Position position, RunNotes notes) {
        if (notes.find(KEY).isEmpty()) {
            position.startedSteps(ProvisionNodes.class)
                    .flatMap(step -> Stream.ofNullable(step.settings().get(propertyFor(step.datacenter()))))
                    .findFirst()
                    .ifPresent(name -> notes.put(KEY, new MirrorCodec(name)));
        }
    }

    static ProvisionNodes applyPlanned(ProvisionNodes workers, RunNotes notes) {
        Map<String, String> settings = new TreeMap<>(workers.settings());
        notes.find(KEY).ifPresent(codec -> settings.put(propertyFor(workers.datacenter()), codec.name()));
        return new ProvisionNodes(
                workers.datacenter(), workers.software(), workers.version(), workers.nodes(), settings);
    }
}

package io.convoy.engine.kafka.guards;

import io.convoy.common.base.Deletable;
import io.convoy.engine.kafka.zookeeper.ExternalZnodes;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.guard.DeletionGuard;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.Measurement;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.KafkaStep.CleanMetadata;
import io.convoy.migration.plan.model.Step;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/**
 * Guards the step that deletes other applications' znodes from a new ZooKeeper ensemble. The new ensemble holds these
 * znodes because it began as a copy of an old, shared one. They may be deleted only if the old ensemble still has the
 * same paths.
 */
@Singleton
public final class ExternalZnodesGuard implements DeletionGuard {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(3);

    /**
     * Finds the paths that other applications own in the new ZooKeeper ensemble. Each path maps to true if the old
     * ensemble has it too.
     */
    private final BiFunction<Cluster, CleanMetadata, Map<String, Boolean>> findOriginals;

    @Inject
    public ExternalZnodesGuard() {
        this(ExternalZnodes::findOriginals);
    }

    ExternalZnodesGuard(BiFunction<Cluster, CleanMetadata, Map<String, Boolean>> findOriginals) {
        this.findOriginals = findOriginals;
    }

    @Override
    public StepObjection describeRisk(Step step, Position position) {
        return StepObjection.loss(
                "znodes",
                "other-users",
                "Every znode of the new ensemble that does not belong to the Kafka cluster at "
                        + ((CleanMetadata) step).chroot());
    }

    @Override
    public boolean covers(Deletable subject, Step step, Position position) {
        CleanMetadata clean = (CleanMetadata) step;
        return subject instanceof Deletable.Znode znode
                && znode.servers()
                        .equals(clean.servers().stream()
                                .map(server -> server.parsedEndpoint().toString())
                                .toList())
                && ExternalZnodes.isExternal(znode.path(), clean.chroot());
    }

    /**
     * Checks that the old ZooKeeper ensemble has every path of another application that is about to be deleted from the
     * new one. Returns an outcome that holds the deletion back if a path is missing there; otherwise empty. The result
     * for each path is recorded for the run's report.
     */
    @Override
    public Optional<Outcome> check(Step step, Position position, StepContext context) {
        Map<String, Boolean> existsInOldEnsemble =
                new TreeMap<>(findOriginals.apply(context.cluster(), (CleanMetadata) step));
        if (!existsInOldEnsemble.isEmpty()) {
            context.notes()
                    .putMeasurement(
                            "kafka/foreign-znodes",
                            new Measurement(
                                    "Paths of other users in the new ZooKeeper ensemble, before their deletion",
                                    context.now(),
                                    "Each path was looked up in the old ensemble.",
                                    List.of("path", "in the old ensemble"),
                                    existsInOldEnsemble.entrySet().stream()
                                            .map(path -> List.of(path.getKey(), path.getValue() ? "yes" : "no"))
                                            .toList(),
                                    List.of("The znodes below these paths were not compared.")));
        }
        List<StepObjection> losses = existsInOldEnsemble.entrySet().stream()
                .filter(path -> !path.getValue())
                .map(path -> StepObjection.loss("znode", path.getKey(), "Only the new ensemble has this path"))
                .toList();
        return StepObjections.raise(
                KafkaCode.FOREIGN_ZNODES,
                context,
                "No znode is deleted, because some have no original in the old ensemble. Move or delete them.",
                losses,
                RECHECK_INTERVAL);
    }
}

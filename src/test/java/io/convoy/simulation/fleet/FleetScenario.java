package io.convoy.simulation.fleet;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.program.rules.document.ProgramSerializer;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.model.Wave;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** Everything that decides the simulated move of a fleet. */
record FleetScenario(List<Cluster> clusters, Program program, long seed) {

    private static final double SHARE_WITH_LOST_MACHINE = 0.05;
    private static final double SHARE_WITH_ROLLBACK = 0.03;

    static FleetScenario read(Path fleet, Path program, long seed) throws IOException {
        return new FleetScenario(
                new InventoryReader(ByteSize.parse("10MiB"))
                        .readFleet(Files.readAllBytes(fleet), ImportFormat.YAML, Fleet.DEFAULT_NAME)
                        .clusters(),
                ProgramSerializer.parse(Files.readString(program)),
                seed);
    }

    static FleetScenario readSample(long seed) throws IOException {
        return read(Path.of("inventory/fleet-2023.yaml"), Path.of("inventory/program-2023.yaml"), seed);
    }

    Cluster requireCluster(ClusterName name) {
        return clusters.stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The fleet has no cluster " + name));
    }

    /** Returns a smaller fleet, whose lost machines and rollbacks are drawn again. */
    FleetScenario select(List<ClusterName> names) {
        return new FleetScenario(names.stream().map(this::requireCluster).toList(), program, seed);
    }

    /** Returns a scenario in which only this cluster moves, with the same windows and faults. */
    FleetScenario isolate(ClusterName name) {
        return new FleetScenario(
                clusters, program.withoutDependencies().withWaves(List.of(Wave.of("replay", List.of(name)))), seed);
    }

    boolean losesMachine(Cluster cluster) {
        return isDrawn(cluster, "lost machines", SHARE_WITH_LOST_MACHINE);
    }

    boolean rollsBack(Cluster cluster) {
        return isDrawn(cluster, "rollbacks", SHARE_WITH_ROLLBACK);
    }

    private boolean isDrawn(Cluster cluster, String purpose, double share) {
        List<Cluster> shuffled = new ArrayList<>(clusters);
        Collections.shuffle(shuffled, createRandom(purpose));
        return shuffled.indexOf(cluster) < share * clusters.size();
    }

    /** Each purpose has its own sequence, so that one cluster's draws do not depend on another's. */
    Random createRandom(String purpose) {
        return new Random(new SplittableRandom(seed + ((long) purpose.hashCode() << Integer.SIZE)).nextLong());
    }
}

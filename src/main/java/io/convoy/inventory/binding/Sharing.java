package io.convoy.inventory.binding;

import io.convoy.base.ClusterName;
import io.convoy.inventory.file.NearestWord;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.model.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Validates the {@code metadata.sharedWith} declarations of the Kafka clusters in one file.
 *
 * <p>Migrating a ZooKeeper ensemble breaks any other cluster that uses it unnoticed. If two sharing clusters are both
 * in the file, each must therefore list the other, and each needs its own chroot.
 */
public final class Sharing {

    private static final int MOST_SLIPS = 2;

    private record Claim(ClusterName cluster, ClusterName other, Place place) {}

    private final List<Claim> claims = new ArrayList<>();
    private final Set<List<ClusterName>> pairs = new HashSet<>();
    private final Map<ClusterName, String> chroots = new HashMap<>();

    void add(ClusterName cluster, ClusterName other, Place place) {
        claims.add(new Claim(cluster, other, place));
        pairs.add(List.of(cluster, other));
    }

    void chroot(ClusterName cluster, String path) {
        chroots.put(cluster, path);
    }

    /** Cross-checks the declarations. Call this after all clusters have been bound. */
    void check(Map<ClusterName, Kind> clusters, Problems problems) {
        for (Claim claim : claims) {
            if (claim.cluster().equals(claim.other())) {
                problems.add(claim.place(), "A cluster does not share with itself: name only the others");
            } else if (clusters.containsKey(claim.other())) {
                checkOther(claim, clusters.get(claim.other()), problems);
            } else {
                checkSlip(claim, clusters, problems);
            }
        }
    }

    /**
     * Reports a name that is not in the file only if it looks like a typo. A cluster outside the file may well share
     * the ensemble, for example another team's or one that is not migrated.
     */
    private static void checkSlip(Claim claim, Map<ClusterName, Kind> clusters, Problems problems) {
        String written = claim.other().value();
        NearestWord.to(
                        written,
                        clusters.keySet().stream().map(ClusterName::value).toList())
                .filter(near -> NearestWord.distance(written, near) <= MOST_SLIPS)
                .ifPresent(near -> problems.add(
                        claim.place(), "'" + written + "' is not a cluster in this file: did you mean '" + near + "'?"));
    }

    private void checkOther(Claim claim, Kind kind, Problems problems) {
        if (kind == Kind.KAFKA) {
            checkOtherSide(claim, problems);
        } else {
            problems.add(claim.place(), "'" + claim.other() + "' is not a Kafka cluster: it has no ZooKeeper to share");
        }
    }

    private void checkOtherSide(Claim claim, Problems problems) {
        if (!pairs.contains(List.of(claim.other(), claim.cluster()))) {
            problems.add(
                    claim.place(),
                    "'" + claim.other() + "' does not list it in return: add '" + claim.cluster()
                            + "' to its metadata.sharedWith");
        }
        String path = chroots.getOrDefault(claim.cluster(), "/");
        if (path.equals(chroots.getOrDefault(claim.other(), "/"))) {
            problems.add(
                    claim.place(),
                    "'" + claim.other() + "' has the same chroot " + path
                            + ": clusters in one ZooKeeper need a path each");
        }
    }
}

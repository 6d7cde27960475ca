package io.convoy.provision;

import io.convoy.inventory.model.Cluster;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds the provisioner of a cluster. */
public final class Provisioners {

    private final Function<Cluster, Provisioner> byCluster;

    private Provisioners(Function<Cluster, Provisioner> byCluster) {
        this.byCluster = byCluster;
    }

    /** Uses one provisioner for all clusters. */
    public Provisioners(Supplier<Provisioner> only) {
        this.byCluster = any -> only.get();
    }

    public static Provisioners selectedBy(Function<Cluster, Provisioner> selection) {
        return new Provisioners(selection);
    }

    /**
     * Returns the provisioner that {@code target.provisioner} names, or else the server's default.
     *
     * @throws IllegalStateException if the server has no provisioner of that name
     */
    public Provisioner of(Cluster cluster) {
        return byCluster.apply(cluster);
    }
}

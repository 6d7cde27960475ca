package io.convoy.inventory.model;

import io.convoy.inventory.model.Target.KeyspaceWish;
import io.convoy.inventory.model.Target.TargetDatacenter;
import java.util.List;
import java.util.Optional;

/** Builds a copy of a migration target in which a test changes some values. */
public final class TargetBuilder {

    private final Target like;
    private List<TargetDatacenter> datacenters;
    private Optional<String> canaryTopic;
    private Optional<Access> access;
    private List<KeyspaceWish> keyspaces;
    private Optional<Integer> mirrorWorkers;
    private Provisioning provisioning;

    public TargetBuilder(Target like) {
        this.like = like;
        this.datacenters = like.datacenters();
        this.canaryTopic = like.canaryTopic();
        this.access = like.access();
        this.keyspaces = like.keyspaces();
        this.mirrorWorkers = like.mirrorWorkers();
        this.provisioning = like.provisioning();
    }

    public TargetBuilder datacenters(List<TargetDatacenter> datacenters) {
        this.datacenters = datacenters;
        return this;
    }

    public TargetBuilder canaryTopic(String canaryTopic) {
        this.canaryTopic = Optional.of(canaryTopic);
        return this;
    }

    public TargetBuilder access(Optional<Access> access) {
        this.access = access;
        return this;
    }

    public TargetBuilder keyspaces(List<KeyspaceWish> keyspaces) {
        this.keyspaces = keyspaces;
        return this;
    }

    public TargetBuilder mirrorWorkers(int mirrorWorkers) {
        this.mirrorWorkers = Optional.of(mirrorWorkers);
        return this;
    }

    public TargetBuilder provisioning(Provisioning provisioning) {
        this.provisioning = provisioning;
        return this;
    }

    public Target build() {
        return new Target(
                like.strategy(),
                datacenters,
                like.cutover(),
                like.throttle(),
                canaryTopic,
                like.zookeeperServers(),
                access,
                like.clients(),
                keyspaces,
                mirrorWorkers,
                provisioning,
                like.waivers());
    }
}

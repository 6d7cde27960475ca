package io.convoy.inventory.model;

import io.convoy.inventory.model.MigrationTarget.KeyspaceOptions;
import io.convoy.inventory.model.MigrationTarget.TargetDatacenter;
import java.util.List;
import java.util.Optional;

/** Builds a copy of a migration target in which a test changes some values. */
public final class TargetBuilder {

    private final MigrationTarget template;
    private List<TargetDatacenter> datacenters;
    private Optional<String> canaryTopic;
    private Optional<Access> access;
    private List<KeyspaceOptions> keyspaces;
    private Optional<Integer> mirrorWorkers;
    private Provisioning provisioning;

    public TargetBuilder(MigrationTarget template) {
        this.template = template;
        this.datacenters = template.datacenters();
        this.canaryTopic = template.canaryTopic();
        this.access = template.access();
        this.keyspaces = template.keyspaces();
        this.mirrorWorkers = template.mirrorWorkers();
        this.provisioning = template.provisioning();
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

    public TargetBuilder keyspaces(List<KeyspaceOptions> keyspaces) {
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

    public MigrationTarget build() {
        return new MigrationTarget(
                template.strategy(),
                datacenters,
                template.cutover(),
                template.throttle(),
                canaryTopic,
                template.zookeeperServers(),
                access,
                template.clients(),
                keyspaces,
                mirrorWorkers,
                provisioning,
                template.waivers(),
                template.existing(),
                template.part());
    }
}

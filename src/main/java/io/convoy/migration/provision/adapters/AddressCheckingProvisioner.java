package io.convoy.migration.provision.adapters;

import io.convoy.inventory.model.Cluster;
import io.convoy.migration.provision.AddressConflicts;
import io.convoy.migration.provision.LinkProber;
import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import io.convoy.migration.provision.SeedUpdater;
import java.util.Optional;
import java.util.function.Function;

/** Withholds every order that would change another node's machine, whichever step sends it. */
record AddressCheckingProvisioner(Provisioner provisioner, Cluster cluster, AddressConflicts conflicts)
        implements Provisioner {

    @Override
    public ProvisionState readState(NodeOrder order) {
        return provisioner.readState(order);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        return sendUnless(findStartConflict(order), order, provisioner::provide);
    }

    @Override
    public ProvisionState reconfigure(NodeOrder order) {
        return sendUnless(findStartConflict(order), order, provisioner::reconfigure);
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        return sendUnless(findStopConflict(order), order, provisioner::stop);
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        return sendUnless(findStopConflict(order), order, provisioner::retireUnchecked);
    }

    @Override
    public boolean probesOnlyPorts() {
        return provisioner.probesOnlyPorts();
    }

    @Override
    public Optional<LinkProber> findLinkProber() {
        return provisioner.findLinkProber();
    }

    @Override
    public Optional<SeedUpdater> findSeedUpdater() {
        return provisioner
                .findSeedUpdater()
                .map(updater -> order -> sendUnless(findStopConflict(order), order, updater::updateSeeds));
    }

    private Optional<String> findStartConflict(NodeOrder order) {
        return order.address()
                .flatMap(address -> conflicts.findBeforeStart(cluster, order.software(), order.node(), address));
    }

    private Optional<String> findStopConflict(NodeOrder order) {
        return order.address()
                .flatMap(address ->
                        conflicts.findOnOtherSide(cluster, order.placement().datacenter(), order.node(), address));
    }

    private static ProvisionState sendUnless(
            Optional<String> conflict, NodeOrder order, Function<NodeOrder, ProvisionState> call) {
        return conflict.<ProvisionState>map(description -> new ProvisionState.Failed(
                        description + ", so Convoy sent no order. Correct the DNS record, and then retry"))
                .orElseGet(() -> call.apply(order));
    }
}

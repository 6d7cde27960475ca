package io.convoy.engine.kafka.guards;

import io.convoy.migration.provision.NodeOrder;
import io.convoy.migration.provision.ProvisionState;
import io.convoy.migration.provision.Provisioner;
import java.util.function.Function;

/** A provisioner that only reports the state of nodes. It fails the test if a guard tries to change one. */
record ObservingProvisioner(Function<NodeOrder, ProvisionState> states) implements Provisioner {

    @Override
    public ProvisionState readState(NodeOrder order) {
        return states.apply(order);
    }

    @Override
    public ProvisionState provide(NodeOrder order) {
        throw new AssertionError("A guard starts " + order.node());
    }

    @Override
    public ProvisionState stop(NodeOrder order) {
        throw new AssertionError("A guard stops " + order.node());
    }

    @Override
    public ProvisionState retireUnchecked(NodeOrder order) {
        throw new AssertionError("A guard deletes " + order.node());
    }
}

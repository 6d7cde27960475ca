package io.convoy.provision;

import io.convoy.inventory.model.Cluster;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.function.Supplier;

/** The provisioner that the configuration names. */
@Singleton
public class Provisioners {

    private final Supplier<Provisioner> chosen;

    @Inject
    Provisioners(@Any Instance<Provisioner> adapters, ProvisionSettings settings) {
        this(() -> named(adapters, settings.adapter()));
    }

    /** For whoever has one already. */
    public Provisioners(Supplier<Provisioner> chosen) {
        this.chosen = chosen;
    }

    public Provisioner of(Cluster cluster) {
        return chosen.get();
    }

    private static Provisioner named(Instance<Provisioner> adapters, String name) {
        Instance<Provisioner> named = adapters.select(Identifier.Literal.of(name));
        if (!named.isResolvable()) {
            throw new IllegalStateException("convoy.provision.adapter is '" + name + "': write manual, command or lab");
        }
        return named.get();
    }
}

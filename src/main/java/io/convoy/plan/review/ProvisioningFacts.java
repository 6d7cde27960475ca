package io.convoy.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.plan.model.Fact;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives facts from the inventory's provisioner, version and settings for the new nodes, so that changing them makes a
 * plan stale. A cluster that sets none of them has no such facts.
 */
final class ProvisioningFacts {

    private ProvisioningFacts() {}

    static List<Fact> of(Cluster cluster) {
        Provisioning provisioning = Provisioning.of(cluster);
        List<Fact> facts = new ArrayList<>();
        provisioning
                .provisioner()
                .ifPresent(name -> facts.add(new Fact("inventory.target.provisioner", name, Fact.Weight.REVIEW)));
        provisioning
                .version()
                .ifPresent(version -> facts.add(new Fact("inventory.target.version", version, Fact.Weight.BINDING)));
        provisioning
                .settings()
                .forEach((key, value) ->
                        facts.add(new Fact("inventory.target.settings." + key, value, Fact.Weight.BINDING)));
        return facts;
    }
}

package io.convoy.plan.review;

import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Provisioning;
import io.convoy.plan.model.Fact;
import java.util.ArrayList;
import java.util.List;

/** Makes a plan stale when the inventory's choices for the new nodes change. A cluster without choices has none of these facts. */
final class ProvisioningFacts {

    private ProvisioningFacts() {}

    static List<Fact> of(Cluster cluster) {
        Provisioning chosen = Provisioning.of(cluster);
        List<Fact> facts = new ArrayList<>();
        chosen.provisioner()
                .ifPresent(name -> facts.add(new Fact("inventory.target.provisioner", name, Fact.Weight.REVIEW)));
        chosen.version()
                .ifPresent(version -> facts.add(new Fact("inventory.target.version", version, Fact.Weight.BINDING)));
        chosen.settings()
                .forEach((key, value) ->
                        facts.add(new Fact("inventory.target.settings." + key, value, Fact.Weight.BINDING)));
        return facts;
    }
}

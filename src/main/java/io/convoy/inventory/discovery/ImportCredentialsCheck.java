package io.convoy.inventory.discovery;

import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.Fleet;
import io.convoy.inventory.store.InventoryStore;
import io.convoy.inventory.store.OriginStore;
import io.convoy.inventory.store.ResolvedCluster;
import io.convoy.inventory.store.RuleSource;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Prevents a non-administrator from stealing cluster credentials through an inventory import. Convoy logs in at any
 * address that the inventory names, so an import that points a cluster at the user's own host would send the
 * credentials there.
 */
@ApplicationScoped
public class ImportCredentialsCheck {

    private final InventoryStore inventory;
    private final OriginStore origins;

    ImportCredentialsCheck(InventoryStore inventory, OriginStore origins) {
        this.origins = origins;
        this.inventory = inventory;
    }

    /**
     * Rejects an import that would make Convoy send credentials to a new host, unless the host is within the address
     * ranges that an administrator has configured. An administrator may name any host, but does not vouch for what
     * another user's rule or a label adds. Returns one line for each login with new hosts.
     *
     * @param wasApproved tests whether a plan for a cluster was ever approved. After an approval, Convoy also logs in
     *     to that cluster with its own Cassandra superuser, so that password must be protected too.
     */
    public List<String> requireAllowedDestinations(
            List<ResolvedCluster> written,
            List<RuleSource> rules,
            boolean isAdministrator,
            Predicate<ClusterName> wasApproved) {
        List<Cluster> stored = inventory.listClusters();
        CredentialsPolicy policy = CredentialsPolicy.fromConfig();
        if (!isAdministrator) {
            Fleet imported = new Fleet(
                    Fleet.DEFAULT_NAME,
                    written.stream().map(ResolvedCluster::effective).toList());
            findViolation(imported, stored, policy, wasApproved).ifPresent(refusal -> {
                throw refusal;
            });
        }
        NewLogins logins = new NewLogins(stored, origins::load);
        List<String> lines = new ArrayList<>();
        for (ResolvedCluster cluster : written) {
            List<LoginDestination> pairs = logins.listFor(cluster.effective(), wasApproved);
            for (LoginDestination pair : pairs) {
                Optional<String> objection = logins.findObjection(cluster, pair, rules);
                if (objection.isPresent()
                        && policy.findObjectionToNewHost(pair.host()).isPresent()) {
                    throw createRefusal(
                            cluster.effective(),
                            "The login " + pair.login() + " is not sent to " + pair.host() + ": " + objection.get()
                                    + ", or name the host's range in convoy.secrets.addresses");
                }
            }
            lines.addAll(logins.describe(cluster.name(), pairs));
        }
        return lines;
    }

    static Optional<Refusal> findViolation(
            Fleet imported, List<Cluster> knownClusters, CredentialsPolicy policy, Predicate<ClusterName> wasApproved) {
        NewLogins logins = new NewLogins(knownClusters, ResolvedCluster::withoutRules);
        return imported.clusters().stream()
                .flatMap(cluster -> logins.listFor(cluster, wasApproved).stream()
                        .flatMap(destination -> policy.findObjectionToNewHost(destination.host()).stream())
                        .map(objection -> createRefusal(cluster, objection + ", or imports this file")))
                .findFirst();
    }

    private static Refusal createRefusal(Cluster cluster, String objection) {
        String message = "Cluster '" + cluster.name() + "': " + objection;
        return Refusal.invalid(message + "; nothing was stored", List.of(Problem.at("", message)));
    }
}

package io.convoy.cassandra.preflight;

import io.convoy.cassandra.model.ClientConnection;
import io.convoy.cassandra.ring.Topology;
import io.convoy.plan.model.Finding;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that Convoy can log in throughout the migration and that a schema freeze applies to every client. */
final class LoginChecks {

    private static final String DEFAULT_SUPERUSER = "cassandra";

    private LoginChecks() {}

    static List<PreflightCheck> all(PlanningPolicy policy) {
        return List.of((move, topology) -> move.sourceSettings().requiresLogin()
                ? Stream.of(
                                ownPassword(topology, policy),
                                onlyTheDefault(topology, policy),
                                superusersConnected(topology, policy),
                                limitedRoles(move, topology))
                        .flatMap(findings -> findings)
                : Stream.of(noAuthentication()));
    }

    private static Finding noAuthentication() {
        return PreflightCheck.warning(
                "authentication",
                "The cluster has none (AllowAllAuthenticator), so Cassandra treats every client as a superuser and the guardrails"
                        + " of the freeze bind no one. Only permits protect the rebuild: a DROP TABLE makes it fail, and a"
                        + " TRUNCATE brings truncated rows back.",
                "Have every job that drops or truncates tables ask Convoy for a permit, or stop these jobs during the freeze.");
    }

    private static Stream<Finding> ownPassword(Topology topology, PlanningPolicy policy) {
        return topology.configuration().ownPasswordMissing()
                ? Stream.of(
                        PreflightCheck.blocker(
                                "role " + policy.superuser(),
                                "Convoy creates this superuser for itself, but the server finds no password in "
                                        + policy.password() + ".",
                                "Put a password of your choice there, restart the server if that is a variable, and plan again."))
                : Stream.empty();
    }

    private static Stream<Finding> limitedRoles(DatacenterMigration move, Topology topology) {
        if (!move.hasDatacenterLimits()) {
            return Stream.empty();
        }
        String target = move.targetName();
        return topology.configuration().limitedRoles().entrySet().stream()
                .filter(role -> role.getValue().contains(move.source())
                        && !role.getValue().contains(target))
                .map(role -> PreflightCheck.warning(
                        "role " + role.getKey(),
                        "It has access to " + String.join(", ", new TreeSet<>(role.getValue()))
                                + " only, so the nodes of " + target + " would refuse it.",
                        move.replaces()
                                ? "Nothing to do: the plan gives it access to " + target + " before the clients move."
                                : "If its clients are to use " + target
                                        + ", extend it with ALTER ROLE … WITH ACCESS TO DATACENTERS after the run."));
    }

    private static Stream<Finding> onlyTheDefault(Topology topology, PlanningPolicy policy) {
        if (topology.superusers().isEmpty()) {
            return Stream.of(PreflightCheck.warning(
                    "roles",
                    "Convoy found no superuser that can log in: it may not read the roles.",
                    "Name a superuser under 'access.credentials' in the inventory. Without one, Convoy can neither"
                            + " create its own nor change system_auth."));
        }
        boolean another = topology.superusers().stream().anyMatch(role -> !role.equals(DEFAULT_SUPERUSER));
        if (another) {
            return Stream.empty();
        }
        return Stream.of(PreflightCheck.warning(
                "roles",
                "There is no superuser but '" + DEFAULT_SUPERUSER
                        + "', which cannot log in while half of all replicas of system_auth are down.",
                "Nothing to do: the plan creates the superuser '" + policy.superuser() + "' first. Make sure that "
                        + policy.password() + " holds its password."));
    }

    private static Stream<Finding> superusersConnected(Topology topology, PlanningPolicy policy) {
        return topology.clients().stream()
                .filter(ClientConnection::superuser)
                .map(ClientConnection::username)
                .filter(role -> !role.equals(policy.superuser()))
                .distinct()
                .sorted()
                .map(role -> PreflightCheck.warning(
                        "role " + role,
                        "Clients are connected as this superuser. Guardrails do not apply to superusers, and"
                                + " neither does REVOKE. A DROP TABLE by them during the freeze makes the"
                                + " rebuild fail; a TRUNCATE brings truncated rows back.",
                        "Give these clients a role without SUPERUSER but with the permissions that they need,"
                                + " or have them ask Convoy for a permit before each drop, or stop them during"
                                + " the freeze."));
    }
}

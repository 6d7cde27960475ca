package io.convoy.engine.cassandra.ring;

import io.convoy.common.base.NeedsNoProof;
import io.convoy.engine.cassandra.connection.CqlNode;
import io.convoy.engine.cassandra.connection.JmxNode;
import io.convoy.engine.cassandra.connection.NodeRefusedException;
import io.convoy.engine.cassandra.connection.StorageService;
import io.convoy.engine.cassandra.model.Cql;
import io.convoy.engine.cassandra.model.Keyspace;
import io.convoy.migration.schema.freeze.DropGrant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.management.ObjectName;

/**
 * Revokes and restores the roles' DROP permissions through one node. They take the place of guardrails before Cassandra
 * 4.1. Every method is safe to repeat.
 */
public final class DropPermissions {

    private static final ObjectName PERMISSIONS_CACHE =
            StorageService.toObjectName("org.apache.cassandra.auth:type=PermissionsCache");

    private final CqlNode node;

    public DropPermissions(CqlNode node) {
        this.node = node;
    }

    /** Makes a node read all permissions again. It would otherwise use cached ones for {@code permissions_validity_in_ms}. */
    @NeedsNoProof("It affects only permissions.")
    public static boolean clearCache(JmxNode node) {
        return node.call(beans -> {
            beans.invoke(PERMISSIONS_CACHE, "invalidate", new Object[0], new String[0]);
            return true;
        });
    }

    /** Lists the permissions with which a role that is no superuser can drop a table or a keyspace. */
    public List<DropGrant> list() {
        return retainExistingResources(DataPermissions.read(node).listDropGrants(Roles.readAtLocalQuorum(node)));
    }

    @NeedsNoProof("It affects only permissions.")
    public void revoke(List<DropGrant> grants) {
        for (DropGrant grant : grants) {
            node.executeSchemaChange("REVOKE DROP ON " + DataPermissions.toCql(grant.resource()) + " FROM "
                    + Cql.quoteIdentifier(grant.role()));
            // REVOKE deletes this index entry even if the role has other permissions on the resource. Without the
            // entry,
            // they would outlive a drop of the table and apply to the next table of that name.
            node.executeSchemaChange("INSERT INTO system_auth.resource_role_permissons_index (resource, role) VALUES ("
                    + Cql.quoteString(grant.resource()) + ", " + Cql.quoteString(grant.role()) + ")");
        }
    }

    /**
     * Grants the permissions again and returns them, except those whose role or resource is gone or whose role has been
     * stripped of the resource meanwhile. A refused grant does not stop the others.
     *
     * @throws NodeRefusedException if a permission is still missing
     */
    @NeedsNoProof("It affects only permissions.")
    public List<DropGrant> grantAgain(List<DropGrant> grants) {
        DataPermissions current = DataPermissions.read(node);
        Roles roles = Roles.readAtLocalQuorum(node);
        List<DropGrant> dueGrants = retainExistingResources(grants.stream()
                .filter(grant -> roles.find(grant.role()).isPresent() && !current.wasWithdrawn(grant))
                .toList());
        List<NodeRefusedException> refusals = new ArrayList<>();
        for (DropGrant grant : dueGrants) {
            try {
                // A permission that seems present is granted too, because another replica may have its revocation.
                node.executeSchemaChange("GRANT DROP ON " + DataPermissions.toCql(grant.resource()) + " TO "
                        + Cql.quoteIdentifier(grant.role()));
            } catch (NodeRefusedException e) {
                // A login that may not grant a permission could not revoke it either.
                if (!current.contains(grant)) {
                    refusals.add(e);
                }
            }
        }
        if (!refusals.isEmpty()) {
            throw refusals.get(0);
        }
        return dueGrants;
    }

    /** Leaves out permissions that have outlived their table or keyspace, because GRANT and REVOKE refuse those names. */
    private List<DropGrant> retainExistingResources(List<DropGrant> grants) {
        if (grants.isEmpty()) {
            return grants;
        }
        Set<String> resources = new HashSet<>(Set.of("data"));
        for (Keyspace keyspace : SchemaReader.readKeyspaces(node)) {
            resources.add("data/" + keyspace.name());
            keyspace.tables().forEach(table -> resources.add("data/" + keyspace.name() + "/" + table.name()));
        }
        return grants.stream()
                .filter(grant -> resources.contains(grant.resource()))
                .toList();
    }
}

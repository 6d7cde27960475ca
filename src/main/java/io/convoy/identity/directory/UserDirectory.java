package io.convoy.identity.directory;

import io.convoy.database.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;

/**
 * Looks up the users that an identity provider has provisioned. Nothing is cached, so a deactivation applies on every
 * instance as soon as it is committed.
 */
@ApplicationScoped
public class UserDirectory {

    private static final String QUERY = """
            select coalesce(u.id, l.user_id) as id, coalesce(u.name, k.name_key) as name, u.active is true as active, l.locked_at,
                   array(select g.name from directory_member m join directory_entry g on g.id = m.group_id where m.user_id = u.id) as groups
            from (select ?::text as name_key) k
            left join directory_entry u on u.kind = 'USER' and u.name_key = k.name_key
            left join directory_lockout l on l.name_key = k.name_key
            where u.id is not null or l.user_id is not null""";

    private final Sql sql;

    UserDirectory(DataSource database) {
        this.sql = new Sql(database);
    }

    /** Finds a user by name, ignoring case. The result is empty only if the name has never been provisioned. */
    public Optional<DirectoryUser> find(String userName) {
        return sql.findFirst(
                QUERY,
                row -> new DirectoryUser(
                        row.getObject("id", UUID.class),
                        row.getString("name"),
                        row.getBoolean("active"),
                        Set.copyOf(List.of((String[]) row.getArray("groups").getArray())),
                        Sql.readInstant(row, "locked_at")),
                EntryContent.toNameKey(userName));
    }

    /** Returns whether a group with this display name is or ever was provisioned, ignoring case. */
    public boolean hasGroup(String displayName) {
        return sql.isTrue(
                "select ? in (select name_key from directory_entry where kind = 'GROUP' union all select name_key from directory_retired_group)",
                EntryContent.toNameKey(displayName));
    }
}

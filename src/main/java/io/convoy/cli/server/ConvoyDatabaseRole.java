package io.convoy.cli.server;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The PostgreSQL role that Convoy uses. It owns Convoy's database and has no other privileges, so it can neither access
 * files nor run programs.
 */
final class ConvoyDatabaseRole {

    static final String NAME = "convoy";

    private static final String CREATE_ROLE_SQL = """
            do $$
            begin
                if not exists (select from pg_roles where rolname = 'convoy') then
                    create role convoy;
                end if;
            end $$
            """;

    private static final String RESTRICT_ROLE_SQL =
            "alter role convoy login nosuperuser nocreatedb nocreaterole noreplication nobypassrls password '%s'";

    /**
     * Makes the {@code convoy} role the owner of the database and all its objects. Earlier Convoy versions connected as
     * the superuser, which still owns the objects that they created.
     */
    private static final String TRANSFER_OWNERSHIP_SQL = """
            do $$
            declare thing record;
            begin
                alter database postgres owner to convoy;
                for thing in
                    select relation.oid::regclass as name from pg_class relation
                    where relation.relnamespace = 'public'::regnamespace and relation.relowner <> 'convoy'::regrole
                        and relation.relkind in ('r', 'p', 'v', 'm', 'S')
                        -- The sequence of a column goes with its table.
                        and not exists (select from pg_depend where classid = 'pg_class'::regclass
                            and objid = relation.oid and relation.relkind = 'S' and deptype in ('a', 'i'))
                loop
                    execute format('alter table %s owner to convoy', thing.name);
                end loop;
                for thing in
                    select routine.oid::regprocedure as name from pg_proc routine
                    where routine.pronamespace = 'public'::regnamespace and routine.proowner <> 'convoy'::regrole
                loop
                    execute format('alter routine %s owner to convoy', thing.name);
                end loop;
            end $$
            """;

    private ConvoyDatabaseRole() {}

    /** Creates the role if it is missing, gives it a new password, and makes it the owner of all of Convoy's data. */
    static PostgresLogin createOrUpdate(Connection adminConnection) throws SQLException {
        PostgresLogin login = PostgresLogin.withNewPassword(NAME);
        try (Statement statement = adminConnection.createStatement()) {
            statement.execute(CREATE_ROLE_SQL);
            statement.execute(RESTRICT_ROLE_SQL.formatted(login.password()));
            statement.execute(TRANSFER_OWNERSHIP_SQL);
        }
        return login;
    }
}

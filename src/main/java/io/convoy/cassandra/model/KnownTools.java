package io.convoy.cassandra.model;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Clients that belong to a cluster and not to its customers: they may stay connected until its nodes leave.
 *
 * @param names of their users or applications; {@code *} stands for anything
 * @param keyspaces in which they keep what they need themselves
 */
public record KnownTools(List<String> names, List<String> keyspaces) {

    public static final KnownTools NONE = new KnownTools(List.of(), List.of());

    public KnownTools {
        names = List.copyOf(names);
        keyspaces = List.copyOf(keyspaces);
    }

    public boolean include(String user, String application) {
        return names.stream().anyMatch(name -> isMeant(name, user) || isMeant(name, application));
    }

    /** Whether a table, named with its keyspace as in {@code reaper_db.leader}, is one of their own. */
    public boolean own(String table) {
        return keyspaces.contains(table.substring(0, Math.max(0, table.indexOf('.'))));
    }

    /** Whether a keyspace belongs to applications, and neither to Cassandra nor to a tool. */
    public boolean isUserKeyspace(String keyspace) {
        return !Keyspace.isSystem(keyspace) && !keyspaces.contains(keyspace);
    }

    private static boolean isMeant(String name, String text) {
        String regex = Pattern.quote(name.toLowerCase(Locale.ROOT)).replace("*", "\\E.*\\Q");
        return text.toLowerCase(Locale.ROOT).matches(regex);
    }
}

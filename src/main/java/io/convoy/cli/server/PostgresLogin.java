package io.convoy.cli.server;

import java.security.SecureRandom;
import java.util.Base64;

/** The credentials of a role in the bundled PostgreSQL, with a randomly generated password. */
public record PostgresLogin(String user, String password) {

    /**
     * The name of PostgreSQL's initial superuser. Convoy uses it only to start PostgreSQL and to set up its own
     * restricted role.
     */
    static final String SUPERUSER = "postgres";

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int PASSWORD_BYTES = 24;

    static PostgresLogin withNewPassword(String user) {
        byte[] password = new byte[PASSWORD_BYTES];
        RANDOM.nextBytes(password);
        // URL-safe Base64 has only letters, digits, - and _, which need no quoting in SQL or in a pgpass file.
        return new PostgresLogin(user, Base64.getUrlEncoder().withoutPadding().encodeToString(password));
    }

    /** Returns these credentials as a line for the file that {@code PGPASSFILE} names. */
    String toPgpassLine() {
        return "*:*:*:" + user + ":" + password + "\n";
    }

    @Override
    public String toString() {
        return user;
    }
}

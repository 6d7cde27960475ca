package io.convoy.identity.tokens;

import io.convoy.base.Actor;
import io.convoy.database.Sql;
import io.convoy.identity.oidc.OidcConfig;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;

/**
 * Records who has seen the secret of a token. With single sign-on, a token belongs both to the person it is named after
 * and to the person who created or rotated it. Otherwise an administrator could create a token under another name and
 * pass the four-eyes rule alone.
 *
 * <p>An actor who authenticated with a token from the server's tokens file is not recorded as an owner, because that
 * token is part of the server's configuration.
 */
@ApplicationScoped
public class TokenOwners {
    private final Sql sql;
    private final boolean hasSingleSignOn;

    TokenOwners(DataSource database, OidcConfig config) {
        this.sql = new Sql(database);
        this.hasSingleSignOn = config.issuer().isPresent();
    }

    /** Returns a person who may be behind both actors, in lower case; empty if they are different people. */
    public Optional<String> findCommonPerson(Actor first, Actor second) {
        if (first.person().equalsIgnoreCase(second.person())) {
            return Optional.of(normalize(first));
        }
        if (!hasSingleSignOn) {
            return Optional.empty();
        }
        Set<String> people = listPeople(first);
        return listPeople(second).stream().filter(people::contains).findFirst();
    }

    /**
     * Records that the actor has seen a token's new secret, and returns the owners of that secret. Earlier owners stay
     * on record, even after the token is revoked, because the decisions made with the token still count.
     */
    Set<String> recordOwners(String tokenId, Actor actor) {
        Set<String> owners = new TreeSet<>();
        findTokenId(actor).filter(id -> hasSingleSignOn).ifPresent(id -> {
            owners.add(normalize(actor));
            sql.findFirst("select owners from api_token where id = ?", row -> row.getString(1), id)
                    .ifPresent(inherited -> inherited.lines().forEach(owners::add));
        });
        owners.forEach(owner -> sql.execute(
                "insert into token_owner (token_id, person) values (?, ?) on conflict do nothing", tokenId, owner));
        return owners;
    }

    private Set<String> listPeople(Actor actor) {
        Set<String> people = new TreeSet<>(Set.of(normalize(actor)));
        findTokenId(actor)
                .ifPresent(id -> people.addAll(
                        sql.query("select person from token_owner where token_id = ?", row -> row.getString(1), id)));
        return people;
    }

    private static Optional<String> findTokenId(Actor actor) {
        int slash = actor.name().indexOf('/');
        return slash < 0 ? Optional.empty() : Optional.of(actor.name().substring(slash + 1));
    }

    private static String normalize(Actor actor) {
        return actor.person().toLowerCase(Locale.ROOT);
    }
}

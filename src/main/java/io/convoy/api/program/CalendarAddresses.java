package io.convoy.api.program;

import io.convoy.api.http.CallerIdentity;
import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.Role;
import io.convoy.identity.tokens.NewToken;
import io.convoy.identity.tokens.Token;
import io.convoy.identity.tokens.Tokens;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Makes addresses for the calendar programs of people: they show what their owner may see, and allow nothing else. */
@ApplicationScoped
public class CalendarAddresses {

    private static final int YEAR_DAYS = 365;

    /** Every reader may make them, so there must be an end. */
    private static final int MOST_EACH = 10;

    private final Tokens tokens;
    private final CallerIdentity caller;
    private final Clock clock;

    CalendarAddresses(Tokens tokens, CallerIdentity caller, Clock clock) {
        this.tokens = tokens;
        this.caller = caller;
        this.clock = clock;
    }

    /** Where a calendar program finds the calendar; its token is shown only here. */
    public record Feed(String address, String token, Instant expiresAt) {}

    /** For the caller, whose oldest address ends if they have {@value #MOST_EACH} already. */
    public Feed create(UriInfo uri) {
        List<String> roles = caller.grants().scopes(Permission.FLEET_READ).stream()
                .map(scope -> Role.CALENDAR.word() + "@" + scope)
                .toList();
        Instant expires = clock.instant().plus(YEAR_DAYS, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        Token.Issued issued =
                tokens.create(NewToken.of(caller.actor().person(), roles, Optional.of(expires)), caller.actor());
        revokeOldest();
        String secret = issued.text().reveal();
        String address = uri.getBaseUriBuilder()
                .path("/api/v1/calendar/feed.ics")
                .queryParam("token", secret)
                .build()
                .toString();
        return new Feed(address, secret, expires);
    }

    private void revokeOldest() {
        String person = caller.actor().person();
        tokens.all().stream()
                .filter(token -> token.name().equals(person)
                        && token.createdBy().person().equals(person))
                .filter(token ->
                        token.grants().words().stream().allMatch(role -> role.startsWith(Role.CALENDAR.word())))
                .sorted(Comparator.comparing(Token::createdAt).reversed())
                .skip(MOST_EACH)
                .forEach(token -> tokens.revoke(token.id(), caller.actor()));
    }
}

package io.convoy.web.api.program;

import io.convoy.identity.roles.Permission;
import io.convoy.identity.roles.Role;
import io.convoy.identity.tokens.NewToken;
import io.convoy.identity.tokens.Token;
import io.convoy.identity.tokens.TokenService;
import io.convoy.web.api.http.CallerIdentity;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.UriInfo;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * Issues URLs at which a calendar application can subscribe to the migration schedule. Each URL contains a token that
 * may only read the calendar, and only for the clusters that its owner may see.
 */
@ApplicationScoped
public class CalendarFeedIssuer {

    private static final int VALIDITY_DAYS = 365;

    /**
     * The maximum number of feeds per person. A limit is needed because every caller with read access may create feeds.
     */
    private static final int MAX_FEEDS_PER_PERSON = 10;

    private final TokenService tokens;
    private final CallerIdentity caller;
    private final Clock clock;

    CalendarFeedIssuer(TokenService tokens, CallerIdentity caller, Clock clock) {
        this.tokens = tokens;
        this.caller = caller;
        this.clock = clock;
    }

    /** The URL of a calendar feed. Its token is shown only in this response. */
    @Schema(name = "CalendarFeed")
    public record Feed(String address, String token, Instant expiresAt) {}

    /**
     * Issues a feed for the caller, and revokes the caller's oldest feed if there are already {@value
     * #MAX_FEEDS_PER_PERSON}.
     */
    public Feed issueFeed(UriInfo uri) {
        List<String> roles = caller.grants().findScopes(Permission.FLEET_READ).stream()
                .map(scope -> Role.CALENDAR.word() + "@" + scope)
                .toList();
        Instant expiresAt = clock.instant().plus(VALIDITY_DAYS, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        Token.Issued issuedToken =
                tokens.create(NewToken.of(caller.actor().person(), roles, Optional.of(expiresAt)), caller.actor());
        revokeExcessTokens();
        String secret = issuedToken.text().reveal();
        String address = uri.getBaseUriBuilder()
                .path("/api/v1/calendar/feed.ics")
                .queryParam("token", secret)
                .build()
                .toString();
        return new Feed(address, secret, expiresAt);
    }

    private void revokeExcessTokens() {
        String person = caller.actor().person();
        tokens.listAll().stream()
                .filter(token -> token.name().equals(person)
                        && token.createdBy().person().equals(person))
                .filter(token ->
                        token.grants().words().stream().allMatch(role -> role.startsWith(Role.CALENDAR.word())))
                .sorted(Comparator.comparing(Token::createdAt).reversed())
                .skip(MAX_FEEDS_PER_PERSON)
                .forEach(token -> tokens.revoke(token.id(), caller.actor()));
    }
}

package io.convoy.ui.page;

import io.convoy.api.http.CallerIdentity;
import io.convoy.base.Refusal;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Cookie;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.NewCookie;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates the layout data that all pages share, and the redirects that follow form submissions. */
@ApplicationScoped
public class Pages {

    static final String SAID = "convoy-said";

    private static final int LONGEST_SAID = 400;
    private static final int SAID_SECONDS = 20;

    private final CallerIdentity caller;
    private final UriInfo uri;
    private final HttpHeaders headers;
    private final Pulse pulse;
    private final Clock clock;

    Pages(CallerIdentity caller, UriInfo uri, HttpHeaders headers, Pulse pulse, Clock clock) {
        this.caller = caller;
        this.uri = uri;
        this.headers = headers;
        this.pulse = pulse;
        this.clock = clock;
    }

    /** Parses the {@code page} query parameter. A missing or invalid value means the first page. */
    public static int number(@Nullable String text) {
        return text != null && text.matches("[1-9]\\d{0,5}") ? Integer.parseInt(text) : 1;
    }

    /** Returns the reason from a form, and rejects a blank one, because the audit record needs it. */
    public static String reason(@Nullable String text) {
        if (text == null || text.isBlank()) {
            throw Refusal.invalidAt("/reason", "Say why: the reason is kept in the audit record");
        }
        return text;
    }

    /** Returns the URL of the current request. */
    public Address address() {
        return new Address(uri.getPath(), uri.getQueryParameters());
    }

    /**
     * Creates the layout data for a page. Call this before reading the page's content, so that live updates miss no
     * change in between.
     */
    public PageView of(Section section, String title) {
        return view(section, title, pulse.now());
    }

    /**
     * Creates the layout data for an error page. It does not query the database, which may be the cause of the error.
     */
    PageView ofProblem(String title) {
        return view(Section.TODAY, title, "");
    }

    private PageView view(Section section, String title, String known) {
        URI address = uri.getRequestUri();
        String query = address.getRawQuery();
        Preferences reader = Preferences.of(this::cookie);
        return new PageView(
                section,
                title,
                address.getRawPath() + (query == null ? "" : "?" + query),
                caller.actor().name(),
                caller.isKnown(),
                caller.grants(),
                clock.instant(),
                reader.zone(),
                reader.theme(),
                known,
                cookie(SAID).orElse(""));
    }

    private Optional<String> cookie(String name) {
        return Optional.ofNullable(headers.getCookies().get(name))
                .map(Cookie::getValue)
                .map(Pages::decoded);
    }

    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /**
     * Returns a redirect to a page that then shows a flash message.
     *
     * @param path a path on this server
     */
    public Response next(String path, String said) {
        String shown = said.length() > LONGEST_SAID ? said.substring(0, LONGEST_SAID) + "…" : said;
        return Response.seeOther(URI.create(path))
                .cookie(said(URLEncoder.encode(shown, StandardCharsets.UTF_8), SAID_SECONDS))
                .build();
    }

    static NewCookie said(String value, int seconds) {
        return new NewCookie.Builder(SAID)
                .value(value)
                .path("/ui")
                .maxAge(seconds)
                .httpOnly(true)
                .sameSite(NewCookie.SameSite.STRICT)
                .build();
    }
}

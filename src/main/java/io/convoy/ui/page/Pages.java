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

/** Makes what all pages have around their content, and leads on to a page after something was done. */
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

    /** Which part of a list is asked for with {@code page=}: the first one, where that is no number. */
    public static int number(@Nullable String text) {
        return text != null && text.matches("[1-9]\\d{0,5}") ? Integer.parseInt(text) : 1;
    }

    /** People say why: whoever looks at the audit record in half a year wants to know. */
    public static String reason(@Nullable String text) {
        if (text == null || text.isBlank()) {
            throw Refusal.invalidAt("/reason", "Say why: the reason is kept in the audit record");
        }
        return text;
    }

    /** Of the page that is asked for. */
    public Address address() {
        return new Address(uri.getPath(), uri.getQueryParameters());
    }

    /** To be called before a page's content is read, so that no change in between is missed. */
    public PageView of(Section section, String title) {
        return view(section, title, pulse.now());
    }

    /** Of a page that tells of a problem, perhaps of the database itself. */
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
     * The answer to a form: the page that follows, which says what was done.
     *
     * @param path of Convoy's own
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

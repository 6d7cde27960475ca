package io.convoy.ui.page;

import io.convoy.base.Refusal;
import io.convoy.inventory.file.NearestWord;
import jakarta.ws.rs.core.NewCookie;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A user's display preferences, which are stored in browser cookies.
 *
 * @param zone the time zone for all times
 * @param theme {@code light}, {@code dark}, or empty for the system's theme
 */
public record Preferences(ZoneId zone, String theme) {

    private static final ZoneId UTC = ZoneId.of("UTC");
    private static final String ZONE = "convoy-zone";
    private static final String THEME = "convoy-theme";
    private static final List<String> THEMES = List.of("light", "dark");
    private static final Duration KEPT = Duration.ofDays(400);

    public Preferences {
        theme = THEMES.contains(theme) ? theme : "";
    }

    /** Parses the preferences form. An unknown time zone is rejected, and an empty one means UTC. */
    public static Preferences chosen(String zone, String theme) {
        String name = zone.strip();
        return new Preferences(name.isEmpty() ? UTC : known(name).orElseThrow(() -> unknown(name)), theme);
    }

    private static Refusal unknown(String zone) {
        return Refusal.invalidAt(
                "/zone",
                "'" + zone + "' is not a time zone: "
                        + NearestWord.find(zone, ZoneId.getAvailableZoneIds())
                                .map(near -> "did you mean " + near + "?")
                                .orElse("write one such as Europe/Berlin"));
    }

    /** Reads the preferences from cookies. Missing or invalid values default to UTC and the system's theme. */
    static Preferences of(Function<String, Optional<String>> cookies) {
        return new Preferences(
                cookies.apply(ZONE).flatMap(Preferences::known).orElse(UTC),
                cookies.apply(THEME).orElse(""));
    }

    private static Optional<ZoneId> known(String zone) {
        try {
            return Optional.of(ZoneId.of(zone));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    public NewCookie[] cookies() {
        return new NewCookie[] {cookie(ZONE, zone.getId()), cookie(THEME, theme)};
    }

    private static NewCookie cookie(String name, String value) {
        return new NewCookie.Builder(name)
                .value(URLEncoder.encode(value, StandardCharsets.UTF_8))
                .path("/ui")
                .maxAge((int) KEPT.toSeconds())
                .httpOnly(true)
                .sameSite(NewCookie.SameSite.STRICT)
                .build();
    }
}

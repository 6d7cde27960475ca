package io.convoy.web.console.page;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.DurationText;
import io.convoy.common.base.UrlForm;
import io.convoy.identity.roles.Grants;
import io.convoy.identity.roles.Permission;
import io.convoy.web.api.rehearsal.RehearsalMark;
import io.quarkus.qute.RawString;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data that every page needs for its layout, and the template helpers that format times, durations and sizes.
 *
 * @param address the page's own URL with its query, which is reloaded after a change
 * @param caller the user's name as it appears in the audit log
 * @param signedIn whether the user has presented an access token
 * @param zone the user's time zone
 * @param theme {@code light}, {@code dark}, or empty for the system's theme
 * @param pulse the change token at rendering time, which {@code /ui/live} compares with the current one to detect that
 *     the page is out of date; empty disables live updates
 * @param said the flash message about the user's last action; empty if there is none
 * @param hold the banner about active holds; null if there is none
 * @param rehearsal what on the page is only rehearsed
 */
public record PageView(
        Section section,
        String title,
        String address,
        String caller,
        boolean signedIn,
        Grants grants,
        Instant now,
        ZoneId zone,
        String theme,
        String pulse,
        String said,
        @Nullable HoldBanner hold,
        RehearsalMark rehearsal) {

    private static final DateTimeFormatter FULL_FORMAT =
            DateTimeFormatter.ofPattern("EEE d MMM uuuu HH:mm:ss zzz", Locale.UK);
    private static final DateTimeFormatter SHORT_FORMAT = DateTimeFormatter.ofPattern("EEE d MMM HH:mm zzz", Locale.UK);
    private static final DateTimeFormatter SECOND_FORMAT = DateTimeFormatter.ofPattern("d MMM HH:mm:ss", Locale.UK);
    private static final DateTimeFormatter DAY_FORMAT = DateTimeFormatter.ofPattern("d MMM uuuu", Locale.UK);
    private static final DateTimeFormatter SHORT_DAY_FORMAT = DateTimeFormatter.ofPattern("d MMM", Locale.UK);
    private static final Duration JUST_NOW_THRESHOLD = Duration.ofSeconds(5);

    /** Returns the sections that the user may open. */
    public List<Section> sections() {
        return Arrays.stream(Section.values())
                .filter(candidate -> candidate.isOfferedTo(grants))
                .toList();
    }

    /** Returns the sections that share this page's navigation entry. */
    public List<Section> tabs() {
        return sections().stream()
                .filter(candidate -> candidate.entry() == section.entry())
                .toList();
    }

    /**
     * Returns whether the user has the permission, such as {@code move.stop}, for at least part of the fleet. This only
     * decides what a page offers; each action is still authorised individually.
     */
    public boolean can(String permission) {
        return Arrays.stream(Permission.values())
                .filter(candidate -> candidate.word().equals(permission))
                .anyMatch(candidate -> !grants.findScopes(candidate).isEmpty());
    }

    /** Returns a copy that does not refresh itself, for pages with a form or with content that is shown only once. */
    public PageView withoutLiveUpdates() {
        return new PageView(
                section, title, address, caller, signedIn, grants, now, zone, theme, "", said, hold, rehearsal);
    }

    /** Renders an instant like {@code 5 min ago} or {@code in 2 d 3 h}, with the exact time as a tooltip. */
    public RawString ago(Instant instant) {
        return timeElement(instant, formatRelative(instant), "relative");
    }

    /** Renders an instant like {@code Thu 17 Dec 14:05 CET}, in the user's time zone. */
    public RawString at(Instant instant) {
        return timeElement(instant, SHORT_FORMAT.format(instant.atZone(zone)), "moment");
    }

    public RawString second(Instant instant) {
        return timeElement(instant, SECOND_FORMAT.format(instant.atZone(zone)), "moment");
    }

    /** Renders an instant like {@code 17 Dec 2026}, for times that are not known to the minute. */
    public RawString day(Instant instant) {
        return timeElement(instant, DAY_FORMAT.format(instant.atZone(zone)), "moment");
    }

    /** Renders an instant like {@code 17 Dec}, with the year only if it is not the current one. */
    public RawString shortDay(Instant instant) {
        ZonedDateTime time = instant.atZone(zone);
        return timeElement(
                instant,
                (time.getYear() == now.atZone(zone).getYear() ? SHORT_DAY_FORMAT : DAY_FORMAT).format(time),
                "moment");
    }

    private RawString timeElement(Instant instant, String text, String cssClass) {
        return new RawString("<time class=\"" + cssClass + "\" datetime=\"" + instant + "\" title=\""
                + FULL_FORMAT.format(instant.atZone(zone)) + "\">" + text + "</time>");
    }

    String formatRelative(Instant instant) {
        Duration elapsed = Duration.between(instant, now);
        if (elapsed.abs().compareTo(JUST_NOW_THRESHOLD) < 0) {
            return "just now";
        }
        return elapsed.isNegative()
                ? "in " + DurationText.format(elapsed.negated())
                : DurationText.format(elapsed) + " ago";
    }

    /** Formats a duration like {@code 2 min 11 s}. */
    public String duration(Duration duration) {
        return DurationText.format(duration);
    }

    /** Formats a size like {@code 1.4 TiB}. */
    public String size(long bytes) {
        return formatSize(bytes);
    }

    /** Formats a size like {@link #size}, for code that has no page view. */
    public static String formatSize(long bytes) {
        return new ByteSize(bytes).toString().replaceFirst("(?=[A-Z])", "\u00a0");
    }

    /** Returns a copy with another title, for a title that depends on the loaded content. */
    public PageView withTitle(String newTitle) {
        return new PageView(
                section, newTitle, address, caller, signedIn, grants, now, zone, theme, pulse, said, hold, rehearsal);
    }

    /** Encodes a value for use in a URL. */
    public String url(Object text) {
        return UrlForm.encodeComponent(String.valueOf(text));
    }

    /** Returns the versioned URL of a static file, which browsers cache until it changes. */
    public String file(String name) {
        return StaticFiles.versionedUrl(name);
    }

    /** Returns a text like {@code 3 more} for a truncated list, or empty if all items are shown. */
    public Optional<String> more(int shown, int total) {
        return total > shown ? Optional.of((total - shown) + " more") : Optional.empty();
    }
}

package io.convoy.program.form;

import io.convoy.base.Refusal;
import io.convoy.program.times.Window;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Determines the time zone for calendar times that have none, if the import request does not specify one. */
public final class OwnersZone {

    private static final String OF_CALENDAR = "X-WR-TIMEZONE:";
    private static final Pattern WITHOUT =
            Pattern.compile("DTSTART(?![^:]*TZID)[^:]*:\\d{4}-?\\d{2}-?\\d{2}(T[\\d:]{6,8})?\\s*");

    private OwnersZone() {}

    /**
     * Returns UTC if every event has a zone, or else the zone that the calendar declares. A calendar that needs a zone
     * and declares none is rejected.
     */
    public static ZoneId of(String calendar) {
        List<String> lines = CalendarRules.lines(calendar).toList();
        return isNeeded(lines) ? own(lines).orElseThrow(OwnersZone::refusal) : Window.UNSAID;
    }

    private static Optional<ZoneId> own(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(OF_CALENDAR))
                .findFirst()
                .flatMap(line -> ZoneNames.find(line.substring(OF_CALENDAR.length())));
    }

    /**
     * Returns whether any event starts without a zone. VTIMEZONE blocks are skipped, because their DTSTART never has
     * one.
     */
    private static boolean isNeeded(List<String> lines) {
        boolean ofZone = false;
        for (String written : lines) {
            String line = written.toUpperCase(Locale.ROOT);
            if (line.startsWith("BEGIN:VTIMEZONE") || line.startsWith("END:VTIMEZONE")) {
                ofZone = line.startsWith("BEGIN");
            } else if (!ofZone && WITHOUT.matcher(line).matches()) {
                return true;
            }
        }
        return false;
    }

    private static Refusal refusal() {
        return Refusal.invalid(
                "The calendar has days or times without a time zone: name one, such as timeZone=Europe/Berlin",
                List.of());
    }
}

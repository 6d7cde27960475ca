package io.convoy.audit.replay.program;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.audit.replay.state.RecordedChangeFreeze;
import io.convoy.audit.replay.state.RecordedWindow;
import io.convoy.audit.replay.state.TimeInterval;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.Set;

/** Reads the maintenance windows and change freezes from a migration schedule that is recorded in the audit log. */
final class RecordedCalendarReader {

    private RecordedCalendarReader() {}

    static RecordedWindow readWindow(JsonNode window) {
        return new RecordedWindow(
                RecordedProgramReader.readSelector(window.path("select")),
                readSchedule(window),
                window.path("work").asText().equals("copy"));
    }

    static RecordedChangeFreeze readFreeze(JsonNode freeze) {
        ZoneId zone = readZone(freeze);
        String to = freeze.path("to").asText();
        LocalDateTime end = isDateOnly(to) ? LocalDate.parse(to).plusDays(1).atStartOfDay() : LocalDateTime.parse(to);
        String from = freeze.path("from").asText();
        LocalDateTime start = isDateOnly(from) ? LocalDate.parse(from).atStartOfDay() : LocalDateTime.parse(from);
        return new RecordedChangeFreeze(
                freeze.path("name").asText(),
                RecordedProgramReader.readSelector(freeze.path("select")),
                new TimeInterval(LocalTimeResolver.toInstant(start, zone), LocalTimeResolver.toInstant(end, zone)));
    }

    private static RecordedWindow.WindowSchedule readSchedule(JsonNode window) {
        if (window.hasNonNull("cron")) {
            return new CronWindowSchedule(
                    readZone(window),
                    window.path("cron").asText(),
                    Duration.parse(window.path("lasts").asText()));
        }
        if (!window.path("spans").isEmpty()) {
            ZoneId zone = readZone(window);
            return new FixedWindowSchedule(RecordedProgramReader.readList(
                    window.path("spans"), span -> FixedWindowSchedule.parseInterval(span.asText(), zone)));
        }
        Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
        window.path("days").forEach(day -> days.add(DayOfWeek.valueOf(day.asText())));
        return new DailyWindowSchedule(
                readZone(window),
                days,
                LocalTime.parse(window.path("from").asText()),
                LocalTime.parse(window.path("to").asText()));
    }

    private static boolean isDateOnly(String text) {
        return !text.contains("T");
    }

    private static ZoneId readZone(JsonNode node) {
        return RecordedProgramReader.readOptional(node.path("timeZone"), ZoneId::of)
                .orElse(ZoneOffset.UTC);
    }
}

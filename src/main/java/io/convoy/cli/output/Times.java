package io.convoy.cli.output;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.program.HoldView;
import io.convoy.base.DurationText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Function;

/** Formats the API's timestamps for display, always with their time zone. */
public final class Times {

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Times() {}

    /** Formats a timestamp with minute precision, or returns an empty string if it is missing. */
    public static String minute(JsonNode instant) {
        return text(instant, MINUTE::format);
    }

    public static String minute(Instant instant) {
        return MINUTE.format(instant);
    }

    /** Formats a timestamp with second precision, or returns an empty string if it is missing. */
    public static String second(JsonNode instant) {
        return text(instant, DurationText::formatInstant);
    }

    private static String text(JsonNode instant, Function<Instant, String> form) {
        return instant.isTextual() ? form.apply(Instant.parse(instant.asText())) : "";
    }

    /** Describes when or how a hold ends. */
    public static String describeEnd(HoldView hold) {
        return "until " + hold.until().map(Times::minute).orElse("./convoy release " + hold.scope());
    }
}

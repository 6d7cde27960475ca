package io.convoy.program.rules.document;

import io.convoy.common.base.Refusal;
import io.convoy.inventory.model.Quoted;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rejects unsupported iCalendar recurrence rules before a calendar is parsed: rules that would take too long to expand,
 * and rules that would be misread. Events may recur by day, week, month or year.
 */
final class RecurrenceRuleValidator {

    private static final Set<String> UNSUPPORTED_FREQUENCIES = Set.of("FREQ=SECONDLY", "FREQ=MINUTELY", "FREQ=HOURLY");

    /** Matches the parts of a rule that the parser applies or that have no effect. The parser ignores all others. */
    private static final Pattern KNOWN_PART = Pattern.compile(
            "(FREQ|UNTIL|WKST|BY(HOUR|DAY|MONTHDAY|YEARDAY|WEEKNO|MONTH|SETPOS)|X-[^=]*)=.*|(COUNT|INTERVAL)=0*[1-9]\\d*|RSCALE=GREGORIAN|SKIP=OMIT");

    private RecurrenceRuleValidator() {}

    static void validate(String calendar) {
        unfoldLines(calendar).map(line -> line.toUpperCase(Locale.ROOT)).forEach(RecurrenceRuleValidator::checkLine);
    }

    /**
     * Splits a calendar into logical lines, joining each continuation line, which starts with a space or tab, to its
     * predecessor.
     */
    static Stream<String> unfoldLines(String calendar) {
        return calendar.replace("\r\n", "\n")
                .replace("\n ", "")
                .replace("\n\t", "")
                .lines();
    }

    private static void checkLine(String line) {
        if ((line.startsWith("RRULE") || line.startsWith("EXRULE")) && line.contains(":")) {
            checkRule(line);
        }
        if (line.startsWith("RECURRENCE-ID") && line.contains("THISANDFUTURE")) {
            throw unsupported(
                    "an event that is moved together with all following ones (THISANDFUTURE): end its rule and write"
                            + " another");
        }
    }

    private static void checkRule(String line) {
        if (line.startsWith("EXRULE")) {
            throw unsupported("EXRULE, which RFC 5545 no longer supports: write EXDATE");
        }
        for (String part : line.substring(line.indexOf(':') + 1).split(";", -1)) {
            if (UNSUPPORTED_FREQUENCIES.contains(part.strip())
                    || part.startsWith("BYSECOND")
                    || part.startsWith("BYMINUTE")) {
                throw unsupported("a rule with " + part.strip() + ": events recur by day, week, month or year");
            }
            if (part.contains("=") && !KNOWN_PART.matcher(part.strip()).matches()) {
                throw unsupported("a rule with " + Quoted.of(part) + ", which RFC 5545 does not define");
            }
        }
        if (!line.substring(line.indexOf(':') + 1).isBlank() && !line.contains("FREQ=")) {
            throw unsupported("a rule without FREQ");
        }
    }

    private static Refusal unsupported(String feature) {
        return Refusal.invalid("The calendar has " + feature + "; nothing was changed", List.of());
    }
}

package io.convoy.program.simulation.forecast;

import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.inventory.model.Quoted;
import io.convoy.program.rules.windows.Window;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a manager chooses for proposed waves.
 *
 * @param waveSize the most clusters in a wave; empty to derive it from the fleet's size
 * @param tierOrder the tiers that move first, in that order
 */
public record ProposalOptions(Optional<Integer> waveSize, List<String> tierOrder, Optional<Window> workingHours) {

    public static final ProposalOptions DEFAULT = new ProposalOptions(Optional.empty(), List.of(), Optional.empty());

    private static final Pattern HOURS = Pattern.compile(
            "(?:(\\p{Alpha}{3,9})(?:[-–](\\p{Alpha}{3,9}))? +)?(\\d?\\d:\\d\\d) ?[-–] ?(\\d?\\d:\\d\\d)(?: +(\\S+))?");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("H:mm", Locale.ROOT);

    public ProposalOptions {
        tierOrder = List.copyOf(tierOrder);
    }

    /** Parses the options as a user has typed them. A blank one takes its default. */
    public static ProposalOptions parse(
            @Nullable String waveSize, @Nullable String tierOrder, @Nullable String workingHours) {
        return new ProposalOptions(
                Texts.findNonBlank(waveSize).map(ProposalOptions::parseSize),
                Texts.findNonBlank(tierOrder).stream()
                        .flatMap(text -> Stream.of(text.split(",")))
                        .map(String::strip)
                        .toList(),
                Texts.findNonBlank(workingHours).map(ProposalOptions::parseHours));
    }

    private static int parseSize(String text) {
        if (!text.matches("[1-9]\\d{0,4}")) {
            throw Refusal.invalidAt(
                    "/waveSize", Quoted.of(text) + " is not a wave size: write a number of clusters, such as 10");
        }
        return Integer.parseInt(text);
    }

    private static Window parseHours(String text) {
        Matcher parts = HOURS.matcher(text);
        if (!parts.matches()) {
            throw refuseHours(text);
        }
        try {
            DayOfWeek day = parseDay(parts.group(1), DayOfWeek.MONDAY);
            DayOfWeek last = parseDay(parts.group(2), parts.group(1) == null ? DayOfWeek.FRIDAY : day);
            Set<DayOfWeek> days = EnumSet.of(last);
            for (; day != last; day = day.plus(1)) {
                days.add(day);
            }
            return new Window(
                    "working-hours",
                    Optional.empty(),
                    Optional.ofNullable(parts.group(5)).map(ZoneId::of),
                    days,
                    Optional.of(LocalTime.parse(parts.group(3), TIME)),
                    Optional.of(LocalTime.parse(parts.group(4), TIME)),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        } catch (DateTimeException e) {
            throw refuseHours(text);
        }
    }

    private static DayOfWeek parseDay(@Nullable String word, DayOfWeek fallback) {
        return word == null
                ? fallback
                : Stream.of(DayOfWeek.values())
                        .filter(day -> day.name().startsWith(word.toUpperCase(Locale.ROOT)))
                        .findFirst()
                        .orElseThrow(() -> new DateTimeException(word));
    }

    private static Refusal refuseHours(String text) {
        return Refusal.invalidAt(
                "/workingHours",
                Quoted.of(text)
                        + " cannot be read as working hours: write them like Mon-Fri 09:00-17:00 Europe/Berlin");
    }
}

package io.convoy.program.rules.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.convoy.common.base.Refusal;
import io.convoy.program.rules.model.ImportedCalendar;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.windows.Span;
import io.convoy.program.rules.windows.Window;
import io.convoy.program.rules.windows.WindowWork;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CalendarFileTest {

    private static final Instant NOW = Instant.parse("2026-11-21T00:00:00Z");
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @Test
    void wholeDaysBecomeFreezesEachYear() {
        Program program = read("""
                        BEGIN:VEVENT
                        UID:1
                        SUMMARY:Holidays
                        DTSTART;VALUE=DATE:20241224
                        DTEND;VALUE=DATE:20241227
                        RRULE:FREQ=YEARLY
                        END:VEVENT
                        """).importAsFreezes(Program.EMPTY);

        assertThat(program.freezes())
                .extracting(freeze -> freeze.name() + " " + freeze.from() + " " + freeze.to() + " "
                        + freeze.reason().orElse(""))
                .containsExactly("shop-1 2026-12-24 2026-12-26 Holidays", "shop-2 2027-12-24 2027-12-26 Holidays");
    }

    @Test
    void eventsOfAWindowFollowTheWallClockOfTheirZone() {
        Program program = read("""
                        BEGIN:VEVENT
                        UID:2
                        SUMMARY:Change night
                        DTSTART;TZID=Europe/Berlin:20270320T220000
                        DTEND;TZID=Europe/Berlin:20270321T040000
                        RRULE:FREQ=WEEKLY;COUNT=3
                        EXDATE;TZID=Europe/Berlin:20270403T220000
                        END:VEVENT
                        """).importAsWindow(Program.EMPTY);

        assertThat(program.windows().get(0).openingsBetween(NOW, NOW.plus(CalendarFile.IMPORT_HORIZON)))
                .as("the clock is put forward on 28 March 2027, within the second one")
                .containsExactly(
                        new Span(Instant.parse("2027-03-20T21:00:00Z"), Instant.parse("2027-03-21T03:00:00Z")),
                        new Span(Instant.parse("2027-03-27T21:00:00Z"), Instant.parse("2027-03-28T03:00:00Z")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ";TZID=GMT Standard Time:20270610T000000",
                ";TZID=Asia/Tokyo:20270610T000000",
                ":20270609T220000Z",
                ":20270610T070000Z",
                ";VALUE=DATE:20270610"
            })
    void aMovedDayLeavesItsSeriesInWhicheverZoneItIsNamed(String originalDay) {
        Program program = read("""
                BEGIN:VEVENT
                UID:upkeep
                DTSTART;VALUE=DATE:20270603
                RRULE:FREQ=WEEKLY;COUNT=3
                END:VEVENT
                BEGIN:VEVENT
                UID:upkeep
                RECURRENCE-ID%s
                DTSTART;VALUE=DATE:20270611
                END:VEVENT
                """.formatted(originalDay)).importAsFreezes(Program.EMPTY);

        assertThat(program.freezes())
                .extracting(freeze -> freeze.from())
                .containsExactly("2027-06-03", "2027-06-11", "2027-06-17");
    }

    @Test
    void aPeriodHasItsOwnLength() {
        Program program = read("""
                BEGIN:VEVENT
                UID:periods
                DTSTART:20270301T100000Z
                DTEND:20270301T110000Z
                RDATE;VALUE=PERIOD:20270302T100000Z/20270302T180000Z,20270303T100000Z/PT30M
                RDATE;VALUE=PERIOD;TZID=America/New_York:20270304T100000/20270304T120000
                END:VEVENT
                """).importAsFreezes(Program.EMPTY);

        assertThat(program.freezes())
                .extracting(freeze -> freeze.from() + "/" + freeze.to())
                .containsExactly(
                        "2027-03-01T10:00/2027-03-01T11:00",
                        "2027-03-02T10:00/2027-03-02T18:00",
                        "2027-03-03T10:00/2027-03-03T10:30",
                        "2027-03-04T15:00/2027-03-04T17:00");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "BEGIN:VEVENT\nUID:b\nDTSTART:20270401T100000Z\n", "BEGIN:VEVENT\nUID:b\nEND:VCALENDAR\n"})
    void aFileThatIsCutOffIsRefused(String rest) {
        String text = "BEGIN:VCALENDAR\nBEGIN:VEVENT\nUID:a\nDTSTART;VALUE=DATE:20270301\nEND:VEVENT\n" + rest;

        assertThatThrownBy(() -> CalendarFile.parse(text, "shop", Optional.empty(), BERLIN, NOW))
                .hasMessageContaining("cut off");
    }

    @Test
    void aTimeWithoutAZoneIsReadInTheOwners() {
        Program program = read("""
                        BEGIN:VEVENT
                        UID:3
                        DTSTART:20261201T200000
                        DURATION:PT2H
                        END:VEVENT
                        """).importAsFreezes(Program.EMPTY);

        assertThat(program.freezes().get(0).span())
                .isEqualTo(new Span(Instant.parse("2026-12-01T19:00:00Z"), Instant.parse("2026-12-01T21:00:00Z")));
    }

    @Test
    void wholeDaysAreDaysOfTheOwnersCalendarWestOfUtcToo() {
        CalendarFile file =
                CalendarFile.parse(calendar("""
                        BEGIN:VEVENT
                        UID:1
                        DTSTART;VALUE=DATE:20261224
                        DTEND;VALUE=DATE:20261227
                        END:VEVENT
                        BEGIN:VEVENT
                        UID:2
                        DTSTART;VALUE=DATE:20270101
                        END:VEVENT
                        """), "shop", Optional.empty(), ZoneId.of("America/New_York"), NOW);

        assertThat(file.importAsFreezes(Program.EMPTY).freezes())
                .extracting(freeze -> freeze.from() + " " + freeze.to() + " " + freeze.span())
                .containsExactly(
                        "2026-12-24 2026-12-26 Span[from=2026-12-24T05:00:00Z, to=2026-12-27T05:00:00Z]",
                        "2027-01-01 2027-01-01 Span[from=2027-01-01T05:00:00Z, to=2027-01-02T05:00:00Z]");
    }

    @Test
    void cancelledEventsAreDroppedAndMovedEventsOccurOnce() {
        Program program = read("""
                        BEGIN:VEVENT
                        UID:5
                        DTSTART;TZID=Europe/Berlin:20261201T200000
                        DTEND;TZID=Europe/Berlin:20261201T220000
                        RRULE:FREQ=WEEKLY;UNTIL=20261229T190000Z
                        EXDATE;VALUE=DATE:20261229
                        END:VEVENT
                        BEGIN:VEVENT
                        UID:5
                        RECURRENCE-ID;TZID=Europe/Berlin:20261208T200000
                        DTSTART;TZID=Europe/Berlin:20261209T200000
                        DTEND;TZID=Europe/Berlin:20261209T210000
                        END:VEVENT
                        BEGIN:VEVENT
                        UID:5
                        RECURRENCE-ID:20261215T190000Z
                        DTSTART;TZID=Europe/Berlin:20261215T200000
                        STATUS:CANCELLED
                        END:VEVENT
                        BEGIN:VEVENT
                        UID:6
                        DTSTART:20261212T100000Z
                        DURATION:PT2H
                        STATUS:CANCELLED
                        END:VEVENT
                        """).importAsWindow(Program.EMPTY);

        assertThat(program.windows().get(0).spans())
                .containsExactly(
                        "2026-12-01T19:00/2026-12-01T21:00",
                        "2026-12-09T19:00/2026-12-09T20:00",
                        "2026-12-22T19:00/2026-12-22T21:00");
    }

    @Test
    void theLatestVersionOfADuplicatedEventCounts() {
        String event = """
                BEGIN:VEVENT
                UID:1
                SEQUENCE:%d
                DTSTART:%sT100000Z
                DURATION:PT2H
                END:VEVENT
                """;

        Program program = read(event.formatted(1, "20261202") + event.formatted(0, "20261201"))
                .importAsWindow(Program.EMPTY);

        assertThat(program.windows().get(0).spans()).containsExactly("2026-12-02T10:00/2026-12-02T12:00");
    }

    @Test
    void eventsWithTheSameNameAreAllKept() {
        String event = """
                BEGIN:VEVENT
                UID:freeze
                DTSTART:%sT100000Z
                DURATION:PT2H
                END:VEVENT
                """;

        String both = event.formatted("20261201") + event.formatted("20261202");
        Program program = read(both).importAsWindow(Program.EMPTY);

        assertThat(program.windows().get(0).spans()).hasSize(2);
    }

    @Test
    void allCalendarsOfAFileAreReadExceptCancellations() {
        String event = """
                BEGIN:VEVENT
                UID:%1$s
                DTSTART:202612%1$sT100000Z
                DURATION:PT2H
                END:VEVENT
                """;
        String file = calendar(event.formatted("01"))
                + calendar(event.formatted("02"))
                + calendar("METHOD:CANCEL\n" + event.formatted("03"));

        assertThat(CalendarFile.parse(file, "shop", Optional.empty(), BERLIN, NOW)
                        .importAsWindow(Program.EMPTY)
                        .windows()
                        .get(0)
                        .spans())
                .containsExactly("2026-12-01T10:00/2026-12-01T12:00", "2026-12-02T10:00/2026-12-02T12:00");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DTSTART:20261201T100000Z | DURATION:2h                      | DURATION cannot be read
            DTSTART:20261201T100000Z | RRULE:FREQ=WEEKLY;BYDAY=MONDAY   | RRULE cannot be read
            DTSTART:1 December       | DURATION:PT2H                    | DTSTART cannot be read
            """)
    void aTimeThatCannotBeReadIsNamedWithItsLine(String first, String second, String message) {
        Refusal refusal = catchThrowableOfType(
                Refusal.class, () -> read("BEGIN:VEVENT\n" + first + "\n" + second + "\nEND:VEVENT\n"));

        assertThat(refusal.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.line()).isBetween(5, 6);
            assertThat(problem.message()).startsWith(message);
        });
    }

    @Test
    void anEventThatEndsBeforeItBeginsIsRefused() {
        assertThatThrownBy(() -> read("""
                BEGIN:VEVENT
                SUMMARY:Backwards
                DTSTART:20261201T100000Z
                DTEND:20261201T080000Z
                END:VEVENT
                """))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("'Backwards' ends before it begins");
    }

    @Test
    void aTimeThatTheClockSkipsOrRepeatsIsReadAsTheStandardSays() {
        Program program = read("""
                        BEGIN:VEVENT
                        UID:10
                        DTSTART;TZID=Europe/Berlin:20270328T023000
                        DURATION:PT15M
                        RDATE;TZID=Europe/Berlin:20271031T023000
                        END:VEVENT
                        """).importAsFreezes(Program.EMPTY);

        assertThat(program.freezes())
                .extracting(freeze -> freeze.span().from().toString())
                .containsExactly("2027-03-28T01:30:00Z", "2027-10-31T00:30:00Z");
    }

    @Test
    void windowsZoneNamesAreKnownAndUnknownOnesRefused() {
        String event = """
                BEGIN:VEVENT
                UID:7
                DTSTART;TZID="W. Europe Standard Time":20261210T100000
                DTEND;TZID="W. Europe Standard Time":20261210T120000
                END:VEVENT
                """;

        assertThat(read(event)
                        .importAsFreezes(Program.EMPTY)
                        .freezes()
                        .get(0)
                        .span()
                        .from())
                .isEqualTo(Instant.parse("2026-12-10T09:00:00Z"));
        assertThatThrownBy(() -> read(event.replace("\"W. Europe Standard Time\"", "Nowhere/Land")))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("Nowhere/Land");
    }

    @Test
    void aZoneThatOnlyTheFileDescribesIsReadByItsRules() {
        Program program = read("""
                        BEGIN:VTIMEZONE
                        TZID:Customized Time Zone
                        BEGIN:STANDARD
                        DTSTART:16010101T000000
                        TZOFFSETFROM:+0300
                        TZOFFSETTO:+0300
                        END:STANDARD
                        END:VTIMEZONE
                        BEGIN:VEVENT
                        UID:8
                        DTSTART;TZID=Customized Time Zone:20261210T100000
                        DURATION:PT1H
                        END:VEVENT
                        """).importAsFreezes(Program.EMPTY);

        assertThat(program.freezes().get(0).span().from()).isEqualTo(Instant.parse("2026-12-10T07:00:00Z"));
    }

    @Test
    void everyWindowsZoneMapsToAJavaZone() throws IOException {
        Properties names = new Properties();
        try (InputStream file = CalendarFile.class.getResourceAsStream("windows-zones.properties")) {
            names.load(file);
        }

        assertThat(names.stringPropertyNames()).hasSizeGreaterThan(100).allSatisfy(name -> assertThat(
                        ZoneNames.findZone(name.replace('_', ' ')))
                .as(name)
                .isPresent());
    }

    @Test
    void timesWithoutAZoneNeedAnExplicitDefaultZone() {
        assertThatThrownBy(() -> CalendarDefaultZone.determine("DTSTART;VALUE=DATE:20261224\r\n"))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("timeZone=");
        assertThat(CalendarDefaultZone.determine("X-WR-TIMEZONE:Asia/Tokyo\r\nDTSTART:20261224T100000\r\n"))
                .isEqualTo(ZoneId.of("Asia/Tokyo"));
        assertThat(CalendarDefaultZone.determine("DTSTART:20261224T100000Z\r\n"))
                .isEqualTo(ZoneId.of("UTC"));
        assertThat(CalendarDefaultZone.determine("BEGIN:VTIMEZONE\r\nDTSTART:16010101T000000\r\nEND:VTIMEZONE\r\n"))
                .as("the rules of a zone need none")
                .isEqualTo(ZoneId.of("UTC"));
        assertThatThrownBy(() ->
                        CalendarDefaultZone.determine("X-WR-TIMEZONE:Nowhere/Land\r\nDTSTART:20261224T100000\r\n"))
                .isInstanceOf(Refusal.class);
    }

    @Test
    void anImportedCalendarIsListedAndCanBeRemoved() {
        Program other = ProgramSerializer.parse("""
                freezes: [{name: shop-owners, from: 2026-12-01, to: 2026-12-02}]
                windows: [{name: shop, from: '20:00', to: '22:00'}]
                """);
        Program program = read("""
                        BEGIN:VEVENT
                        UID:9
                        DTSTART:20261201T200000Z
                        DURATION:PT1H
                        RRULE:FREQ=DAILY;COUNT=3
                        END:VEVENT
                        """).importAsFreezes(other);

        assertThat(ImportedCalendar.listAll(program))
                .extracting(calendar -> calendar.name() + " " + calendar.as() + " " + calendar.events())
                .containsExactly("shop freeze 3");
        assertThat(program.withoutCalendar("shop"))
                .as("the window of that name was not imported")
                .isEqualTo(other);
    }

    @Test
    void importingAgainReplacesTheCalendarsEarlierEntries() {
        CalendarFile file = read("""
                BEGIN:VEVENT
                UID:4
                DTSTART:20261201T200000Z
                DTEND:20261201T210000Z
                END:VEVENT
                """);
        Program other = ProgramSerializer.parse("freezes: [{name: shop-owners, from: 2026-12-01, to: 2026-12-02}]");

        assertThat(file.importAsFreezes(file.importAsFreezes(other)).freezes()).hasSize(2);
        assertThat(file.importAsWindow(file.importAsWindow(other)).windows()).hasSize(1);
        Program forCopies = ProgramSerializer.parse(
                "windows: [{name: shop, work: copy, spans: [2026-11-01T20:00/2026-11-01T21:00]}]");
        assertThat(file.importAsWindow(forCopies).windows())
                .extracting(Window::work)
                .containsExactly(Optional.of(WindowWork.COPY));
    }

    @Test
    void aFileThatIsNotACalendarIsRefused() {
        assertThatThrownBy(() -> CalendarFile.parse("hello", "shop", Optional.empty(), BERLIN, NOW))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("not an iCalendar file");
        assertThatThrownBy(() -> read("")).isInstanceOf(Refusal.class).hasMessageContaining("no event");
    }

    private static CalendarFile read(String events) {
        return CalendarFile.parse(calendar(events), "shop", Optional.empty(), BERLIN, NOW);
    }

    private static String calendar(String events) {
        String text = "BEGIN:VCALENDAR\nVERSION:2.0\nPRODID:test\n" + events + "END:VCALENDAR\n";
        return text.replace("\n", "\r\n");
    }

    @Test
    void aWindowOfSpansIsReadBackAsItWasWritten() {
        Window window = Window.ofSpans(
                "one", Optional.empty(), BERLIN, List.of("2026-12-01T22:00/2026-12-02T04:00"), Optional.empty());
        Program program = Program.EMPTY.withWindowsAndFreezes(List.of(window), List.of());

        assertThat(ProgramSerializer.parse(ProgramSerializer.toJson(program))).isEqualTo(program);
    }
}

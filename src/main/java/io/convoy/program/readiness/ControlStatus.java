package io.convoy.program.readiness;

import com.fasterxml.jackson.annotation.JsonValue;
import io.convoy.inventory.model.Quoted;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The status of a readiness control, which is a requirement that a person must confirm before clusters may proceed. A
 * gap is a known shortfall against the requirement, and can be accepted for a limited time.
 *
 * @param evidence a link or text that shows that the control is met
 * @param reason why a gap is accepted, or what the gap is
 * @param until the last day, in UTC, on which the acceptance or the evidence is valid
 */
public record ControlStatus(State state, String evidence, String reason, Optional<LocalDate> until) {
    public static final ControlStatus OPEN = new ControlStatus(State.OPEN, "", "", Optional.empty());
    static final int MAX_TEXT_LENGTH = 2000;

    @Schema(name = "State1")
    public enum State {
        OPEN,
        GAP,
        ACCEPTED,
        MET;

        public static State parse(String text) {
            return Stream.of(values())
                    .filter(state -> state.name().equalsIgnoreCase(text))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            Quoted.of(text) + " is not a state: write open, gap, accepted or met"));
        }

        @JsonValue
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public ControlStatus {
        if (state == State.ACCEPTED && (reason.isBlank() || until.isEmpty())) {
            throw new IllegalArgumentException(
                    "An accepted gap needs 'reason' and 'until': say why it is accepted, and until when");
        }
        if (state == State.MET && evidence.isBlank()) {
            throw new IllegalArgumentException("A control that is met needs 'evidence': add a link or a description");
        }
        if (evidence.length() > MAX_TEXT_LENGTH || reason.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException(
                    "Evidence and reason may each have " + MAX_TEXT_LENGTH + " characters: link to longer texts");
        }
    }

    public static LocalDate parseDate(String text) {
        try {
            if (text.matches("\\d{4}-\\d\\d-\\d\\d")) {
                return LocalDate.parse(text);
            }
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(Quoted.of(text) + " is not a day of the calendar", e);
        }
        throw new IllegalArgumentException(Quoted.of(text) + " is not a date: write it as 2027-03-31");
    }

    /** Returns why this status does not let clusters proceed, such as "is open"; empty if it does. */
    public Optional<String> findProblem(Instant now) {
        if (state == State.OPEN || state == State.GAP) {
            return Optional.of(state == State.OPEN ? "is open" : "has a gap");
        }
        return until.filter(day -> day.isBefore(LocalDate.ofInstant(now, ZoneOffset.UTC)))
                .map(day -> (state == State.MET ? "was met" : "was accepted") + " only until " + day);
    }
}

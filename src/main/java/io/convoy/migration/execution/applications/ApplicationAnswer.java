package io.convoy.migration.execution.applications;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Refusal;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The run note with the latest answer of one kind for an application. It is separate from the {@link ApplicationStatus},
 * so that a concurrent poll cannot overwrite it.
 *
 * @param question the number of the application's latest question at that time
 */
public record ApplicationAnswer(int question, String comment, String by, Instant at) {

    private static final NoteKey<ApplicationAnswer> KEY = new NoteKey<>("application", ApplicationAnswer.class);

    /** What the owner says. */
    public enum Kind {
        DONE,
        GO_BACK;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        NoteKey<ApplicationAnswer> toNoteKey(String application) {
            return KEY.child(word(), application);
        }
    }

    /**
     * Stores an answer, or refuses it if the application's state does not allow it.
     *
     * @return false if the same answer has been given before; the first one counts
     */
    public static boolean submit(
            RunNotes notes, String application, Kind kind, String comment, Actor actor, Instant now) {
        ApplicationStatus status = ApplicationStatus.find(notes, application)
                .orElseThrow(() -> Refusal.conflict("Application " + application + " has not been asked yet"));
        if (kind == Kind.GO_BACK && status.goBackRefusal().isPresent()) {
            throw Refusal.conflict("Application " + application + " cannot go back: "
                    + status.goBackRefusal().get());
        }
        if (kind == Kind.DONE && status.question().isEmpty()) {
            throw Refusal.conflict("Application " + application + " has no open question. " + status.detail());
        }
        if (find(notes, status, kind).isPresent()) {
            return false;
        }
        notes.put(
                kind.toNoteKey(application), new ApplicationAnswer(status.questionCount(), comment, actor.name(), now));
        return true;
    }

    /** Finds the answer to the latest question, or the request to go back that no poll has taken yet. */
    public static Optional<ApplicationAnswer> find(RunNotes notes, ApplicationStatus status, Kind kind) {
        return notes.find(kind.toNoteKey(status.application()))
                .filter(answer -> kind == Kind.GO_BACK || answer.question == status.questionCount());
    }

    /** Returns whether Convoy has answered an earlier question itself, so that the owner's answer to it may still come. */
    public static boolean mayBeLate(RunNotes notes, ApplicationStatus status) {
        return notes.find(Kind.DONE.toNoteKey(status.application()))
                .filter(answer -> answer.by.equals(Actor.CONVOY.name()) && answer.question < status.questionCount())
                .isPresent();
    }

    public String describe() {
        return (comment.isEmpty() ? "Done" : comment) + " (" + by + ")";
    }
}

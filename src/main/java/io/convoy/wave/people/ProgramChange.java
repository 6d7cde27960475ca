package io.convoy.wave.people;

import io.convoy.base.Refusal;
import io.convoy.program.model.Program;
import java.util.List;
import java.util.Optional;

/**
 * A request to replace the stored program.
 *
 * @param baseVersion the version on which the change is based, 0 for the first program; empty to skip the check
 * @param allowEmpty whether selectors that match no cluster are accepted
 * @param comment the reason for the change, which is shown in the version history; may be empty
 */
public record ProgramChange(Program program, Optional<Long> over, boolean allowEmpty, String comment) {

    private static final int LONGEST_COMMENT = 500;

    public ProgramChange {
        if (comment.length() > LONGEST_COMMENT) {
            throw Refusal.invalid("A comment has at most " + LONGEST_COMMENT + " characters", List.of());
        }
    }

    /** Creates a change without version or selector checks, for a program that was just derived from the stored one. */
    static ProgramChange regardless(Program program) {
        return new ProgramChange(program, Optional.empty(), true, "");
    }

    Optional<String> why() {
        return Optional.of(comment.strip()).filter(text -> !text.isEmpty());
    }

    void checkVersion(long present) {
        if (over.filter(version -> version != present).isPresent()) {
            throw Refusal.versionMismatch(
                    "Someone else has changed the program meanwhile, so nothing was written. Read it again (./convoy"
                            + " program) and repeat your change there");
        }
    }
}

package io.convoy.program.form;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.base.Problem;
import io.convoy.program.model.Hook;
import io.convoy.program.model.Program;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * A program that was accepted earlier and is loaded from storage. Validation rules added since then are not applied.
 * Unreadable hooks are skipped, so that one broken subscription does not stop the migrations.
 *
 * @param hookProblems one problem for each skipped hook
 */
public record StoredProgram(Program program, List<Problem> leftOut) {

    public StoredProgram {
        leftOut = List.copyOf(leftOut);
    }

    /**
     * Parses a stored program, and throws {@link IllegalArgumentException} if anything other than a hook is unreadable.
     */
    public static StoredProgram read(String json) {
        try {
            JsonNode tree = ProgramForm.JSON.readTree(json);
            List<Problem> leftOut = leaveOut(tree.path("hooks"));
            return new StoredProgram(ProgramForm.program(tree), leftOut);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(JsonProblem.of(e).toString(), e);
        }
    }

    private static List<Problem> leaveOut(JsonNode hooks) {
        List<Problem> leftOut = new ArrayList<>();
        int place = 0;
        for (Iterator<JsonNode> each = hooks.iterator(); each.hasNext(); place++) {
            try {
                ProgramForm.JSON.treeToValue(each.next(), Hook.class);
            } catch (JsonProcessingException | IllegalArgumentException e) {
                // The exception's message is not reported, because it may contain the receiver's secret.
                leftOut.add(Problem.at("/hooks/" + place, "it cannot be read: write the program again"));
                each.remove();
            }
        }
        return leftOut;
    }
}

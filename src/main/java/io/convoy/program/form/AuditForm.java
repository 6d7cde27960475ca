package io.convoy.program.form;

import io.convoy.program.model.Program;
import io.convoy.program.selection.Subject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats programs and clusters as details of audit entries, so that admission decisions can be verified later. */
public final class AuditForm {

    private AuditForm() {}

    public static Map<String, Object> program(Program program) {
        return Map.of("waves", program.waves().size(), "document", ProgramForm.json(program));
    }

    /** Returns a cluster's {@code traits} by dimension, its {@code nodes} count and its {@code data} size in bytes. */
    public static Map<String, Object> subject(Subject subject) {
        Map<String, List<String>> traits = new TreeMap<>();
        subject.traits()
                .values()
                .forEach((dimension, values) ->
                        traits.put(dimension.word(), values.stream().sorted().toList()));
        return Map.of("traits", traits, "nodes", subject.nodes(), "data", subject.dataBytes());
    }
}

package io.convoy.inventory.file;

import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * The parser events of a YAML text, in document order. A syntax error becomes a {@code Refusal} that names its
 * location.
 */
record YamlEvents(String text, Problems problems) {

    /**
     * The maximum size of the parser's buffer. The parser copies a value again each time it refills the buffer, so a
     * small buffer makes long values take quadratic time.
     */
    private static final int BUFFER = 1 << 18;

    private static final int USUAL_BUFFER = 1 << 10;

    void forEach(Consumer<Event> consumer) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(BUFFER, USUAL_BUFFER + text.length()))
                .build();
        try {
            new Parse(settings).parseString(text).forEach(consumer);
        } catch (MarkedYamlEngineException e) {
            throw problems.refusal(placeOf(e), explanationOf(e));
        } catch (ReaderException e) {
            throw problems.refusal(
                    placeOf(e.getPosition()),
                    "The file holds the control character U+" + String.format("%04X", e.getCodePoint())
                            + ": remove it");
        } catch (YamlEngineException e) {
            throw problems.refusal(problems.root(1, 1), "This is not YAML 1.2: see the lines that begin with %");
        }
    }

    static int line(Event event) {
        return event.getStartMark().map(Mark::getLine).orElse(-1) + 1;
    }

    static int column(Event event) {
        return event.getStartMark().map(Mark::getColumn).orElse(-1) + 1;
    }

    private Place placeOf(MarkedYamlEngineException e) {
        return e.getProblemMark()
                .or(e::getContextMark)
                .map(mark -> problems.root(mark.getLine() + 1, mark.getColumn() + 1))
                .orElse(problems.root(1, 1));
    }

    /**
     * Describes a syntax error with the parser's message, but omits its excerpt of the file, which may contain a
     * secret.
     */
    private static String explanationOf(MarkedYamlEngineException e) {
        String context = e.getContext() == null ? "" : e.getContext() + ", ";
        return "This is not YAML: " + context + e.getProblem();
    }

    private Place placeOf(int index) {
        String before = text.substring(0, Math.min(index, text.length()));
        int line = (int) before.chars().filter(character -> character == '\n').count() + 1;
        return problems.root(line, before.length() - before.lastIndexOf('\n'));
    }
}

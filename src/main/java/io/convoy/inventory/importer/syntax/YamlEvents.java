package io.convoy.inventory.importer.syntax;

import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * The parser events of a YAML text, in document order. A syntax error becomes a {@code Refusal} that names its
 * location.
 */
record YamlEvents(String text, ProblemCollector problems) {

    /**
     * The maximum size of the parser's buffer. The parser copies a value again each time it refills the buffer, so a
     * small buffer makes long values take quadratic time.
     */
    private static final int MAX_BUFFER_SIZE = 1 << 18;

    private static final int MIN_BUFFER_SIZE = 1 << 10;

    void forEach(Consumer<Event> consumer) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(Math.min(MAX_BUFFER_SIZE, MIN_BUFFER_SIZE + text.length()))
                .build();
        try {
            StreamReader reader = new StreamReader(settings, text);
            Parser parser = new ParserImpl(settings, reader);
            while (parseNextEvent(parser, reader)) {
                consumer.accept(parser.next());
            }
        } catch (MarkedYamlEngineException e) {
            throw problems.addAndReject(locate(e), describeError(e));
        } catch (ReaderException e) {
            throw problems.addAndReject(
                    locate(e.getPosition()),
                    "The file holds the control character U+" + String.format("%04X", e.getCodePoint())
                            + ": remove it");
        } catch (YamlEngineException e) {
            throw problems.addAndReject(
                    problems.rootLocation(1, 1), "This is not YAML 1.2: see the lines that begin with %");
        }
    }

    /** Returns whether there is another event. The parser gives no location for an escape that it cannot convert. */
    private boolean parseNextEvent(Parser parser, StreamReader reader) {
        try {
            return parser.hasNext();
        } catch (IllegalArgumentException e) {
            throw problems.addAndReject(
                    problems.rootLocation(reader.getLine() + 1, reader.getColumn() + 1),
                    "This is not YAML: an escape sequence is incomplete or names no character");
        }
    }

    static int lineOf(Event event) {
        return event.getStartMark().map(Mark::getLine).orElse(-1) + 1;
    }

    static int columnOf(Event event) {
        return event.getStartMark().map(Mark::getColumn).orElse(-1) + 1;
    }

    private SourceLocation locate(MarkedYamlEngineException e) {
        return e.getProblemMark()
                .or(e::getContextMark)
                .map(mark -> problems.rootLocation(mark.getLine() + 1, mark.getColumn() + 1))
                .orElse(problems.rootLocation(1, 1));
    }

    /**
     * Describes a syntax error with the parser's message, but omits its excerpt of the file, which may contain a
     * secret.
     */
    private static String describeError(MarkedYamlEngineException e) {
        String context = e.getContext() == null ? "" : e.getContext() + ", ";
        return "This is not YAML: " + context + e.getProblem();
    }

    private SourceLocation locate(int index) {
        String precedingText = text.substring(0, Math.min(index, text.length()));
        int line = (int) precedingText
                        .chars()
                        .filter(character -> character == '\n')
                        .count()
                + 1;
        return problems.rootLocation(line, precedingText.length() - precedingText.lastIndexOf('\n'));
    }
}

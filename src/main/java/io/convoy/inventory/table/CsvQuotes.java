package io.convoy.inventory.table;

import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import java.util.Optional;

/** Finds a quoted CSV cell that is never closed. Such a cell would silently swallow all following rows. */
final class CsvQuotes {

    private final String text;
    private final char separator;
    private final Problems problems;
    private int line = 1;
    private int cell = 1;
    private boolean cellStarts = true;
    private Optional<Place> open = Optional.empty();

    private CsvQuotes(String text, char separator, Problems problems) {
        this.text = text;
        this.separator = separator;
        this.problems = problems;
    }

    /**
     * Returns the start of the unclosed cell, if there is one. The column is the cell's number, as in a spreadsheet.
     */
    static Optional<Place> unclosed(String text, char separator, Problems problems) {
        CsvQuotes quotes = new CsvQuotes(text, separator, problems);
        for (int i = 0; i < text.length(); i++) {
            i += quotes.step(i);
        }
        return quotes.open;
    }

    /** Processes one character and returns how many of the following characters to skip. */
    private int step(int index) {
        char character = text.charAt(index);
        boolean lineEnds = character == '\n';
        line += lineEnds ? 1 : 0;
        if (open.isPresent()) {
            return character == '"' ? closeUnlessDoubled(index) : 0;
        }
        if (character == '"' && cellStarts) {
            open = Optional.of(problems.root(line, cell));
        }
        cellStarts = lineEnds || character == separator;
        cell = lineEnds ? 1 : cell + (character == separator ? 1 : 0);
        return 0;
    }

    private int closeUnlessDoubled(int index) {
        boolean doubled = index + 1 < text.length() && text.charAt(index + 1) == '"';
        if (!doubled) {
            open = Optional.empty();
        }
        return doubled ? 1 : 0;
    }
}

package io.convoy.inventory.tools;

import io.convoy.inventory.file.ProblemCollector;
import io.convoy.inventory.file.SourceLocation;
import io.convoy.inventory.foreign.TextLine;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * One entry of a Java properties file, which may continue over several lines.
 *
 * @param paragraph the number of blank lines between the start of the file and the entry. Entries with the same number
 *     are in the same paragraph.
 */
record PropertyLine(String key, String value, SourceLocation location, int paragraph) {

    private static final int MAX_LENGTH = 8192;

    static List<PropertyLine> parseAll(String text, ProblemCollector problems) {
        List<PropertyLine> entries = new ArrayList<>();
        int paragraph = 0;
        Iterator<TextLine> lines = TextLine.splitLines(text, problems).iterator();
        while (lines.hasNext()) {
            TextLine first = lines.next();
            String content = first.text().strip();
            if (content.isEmpty()) {
                paragraph++;
            } else if (!content.startsWith("#") && !content.startsWith("!")) {
                String entry = joinContinuedLines(content, lines);
                if (entry.length() > MAX_LENGTH) {
                    problems.notes()
                            .addIgnored(first.location(), "this entry is longer than " + MAX_LENGTH + " characters");
                } else {
                    parse(entry, first, paragraph).ifPresent(entries::add);
                }
            }
        }
        return entries;
    }

    private static String joinContinuedLines(String first, Iterator<TextLine> lines) {
        StringBuilder entry = new StringBuilder(first);
        String line = first;
        while (isContinued(line) && lines.hasNext()) {
            line = lines.next().text().strip();
            entry.append('\n').append(line);
        }
        return entry.toString();
    }

    /** Returns whether the line ends in a backslash that is not escaped itself. */
    private static boolean isContinued(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static Optional<PropertyLine> parse(String entry, TextLine first, int paragraph) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(entry));
        } catch (IOException | IllegalArgumentException e) {
            first.problems().notes().addIgnored(first.location(), "this line has an invalid \\u escape");
        }
        return parsed.stringPropertyNames().stream()
                .findFirst()
                .map(key -> new PropertyLine(key, parsed.getProperty(key, "").strip(), first.location(), paragraph));
    }
}

package io.convoy.inventory.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import io.convoy.inventory.gathering.Column;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Splits a CSV text into rows and cells, detecting its separator. */
final class CsvText {

    /**
     * The supported separators, in order of preference for a tie. The comma is last because it often occurs inside
     * cells.
     */
    private static final List<Character> SEPARATORS = List.of('\t', ';', '|', ',');

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");
    private static final int LINES_LOOKED_AT = 40;
    private static final int LETTERS_LOOKED_AT = 1 << 16;
    private static final int COLUMNS_LOOKED_AT = 500;
    private static final int KNOWN = 1000;

    /** The estimated memory of a line, excluding its text. {@link #CELL_BYTES} is the same for a cell. */
    private static final int LINE = 200;

    private static final int CELL = 80;

    private CsvText() {}

    static Table read(String written, Problems problems) {
        String text = unwrapped(written);
        char separator = separator(text);
        CsvQuotes.unclosed(text, separator, problems).ifPresent(place -> {
            throw problems.refusal(place, "This cell begins with a double quote that is never closed: close it");
        });
        List<TableLine> lines = new ArrayList<>();
        try (CsvReader<CsvRecord> reader = CsvReader.builder()
                .fieldSeparator(separator)
                .acceptCharsAfterQuotes(false)
                .ignoreDifferentFieldCount(true)
                .ofCsvRecord(text)) {
            reader.forEach(row -> lines.add(line(row, problems)));
        } catch (CsvParseException e) {
            throw problems.refusal(lineAfter(lines, problems), "This is not CSV: " + causeOf(e));
        } catch (IOException e) {
            throw new UncheckedIOException("Closing a text in memory", e);
        }
        return new Table("", lines, separator == ';');
    }

    /**
     * Repairs a file in which each row is one quoted cell. That happens when a spreadsheet opens and saves it with the
     * wrong separator.
     */
    private static String unwrapped(String text) {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty()).allMatch(CsvText::isOneCell)
                ? text.lines().map(String::strip).map(CsvText::inside).collect(Collectors.joining("\n"))
                : text;
    }

    private static boolean isOneCell(String line) {
        return line.length() > 2
                && line.startsWith("\"")
                && line.endsWith("\"")
                && !line.substring(1, line.length() - 1).replace("\"\"", "").contains("\"");
    }

    private static String inside(String cell) {
        return cell.isEmpty() ? cell : cell.substring(1, cell.length() - 1).replace("\"\"", "\"");
    }

    private static TableLine line(CsvRecord row, Problems problems) {
        problems.take(LINE
                + row.getFields().stream()
                        .mapToLong(cell -> CELL + cell.length())
                        .sum());
        return new TableLine((int) row.getStartingLineNumber(), row.getFields());
    }

    /** Chooses the separator that yields the most recognised column names in one line, or else the most cells. */
    private static char separator(String text) {
        List<String> lines = head(text);
        return SEPARATORS.stream()
                .max(Comparator.comparingLong((Character separator) -> worth(lines, separator))
                        .thenComparing(Comparator.comparing(SEPARATORS::indexOf).reversed()))
                .orElse(',');
    }

    static boolean hasKnownColumns(String text) {
        List<String> lines = head(unwrapped(text));
        return SEPARATORS.stream().anyMatch(separator -> worth(lines, separator) >= 2 * KNOWN);
    }

    /** Returns whether more than 60 % of the sampled lines contain the same number of some separator. */
    static boolean isSeparated(String text) {
        List<String> lines = head(unwrapped(text));
        return lines.size() > 1
                && SEPARATORS.stream().anyMatch(separator -> {
                    Map<Long, Long> numbers = lines.stream()
                            .collect(Collectors.groupingBy(line -> count(line, separator), Collectors.counting()));
                    numbers.remove(0L);
                    return numbers.values().stream().anyMatch(equal -> equal * 10 > lines.size() * 6L);
                });
    }

    private static List<String> head(String text) {
        return withoutQuotes(text.substring(0, Math.min(text.length(), LETTERS_LOOKED_AT)))
                .lines()
                .filter(line -> !line.isBlank())
                .limit(LINES_LOOKED_AT)
                .toList();
    }

    private static long count(String line, char separator) {
        return line.chars().filter(character -> character == separator).count();
    }

    private static long worth(List<String> lines, char separator) {
        return lines.stream().mapToLong(line -> worth(line, separator)).max().orElse(0);
    }

    /** Removes separators and line breaks from quoted cells, so that they are not counted. */
    private static String withoutQuotes(String text) {
        return QUOTED.matcher(text).replaceAll(cell -> cell.group(1).replaceAll("[^A-Za-z0-9_ -]", ""));
    }

    private static long worth(String line, char separator) {
        long cells = count(line, separator);
        long known = cells == 0
                ? 0
                : Stream.of(line.split(Pattern.quote(String.valueOf(separator)), COLUMNS_LOOKED_AT))
                        .filter(cell -> Column.of(cell).isPresent())
                        .count();
        return known * KNOWN + Math.min(cells, KNOWN - 1);
    }

    private static Place lineAfter(List<TableLine> lines, Problems problems) {
        return problems.root(lines.isEmpty() ? 1 : lines.get(lines.size() - 1).number() + 1, 1);
    }

    private static String causeOf(CsvParseException e) {
        return Optional.ofNullable(e.getCause()).map(Throwable::getMessage).orElse(String.valueOf(e.getMessage()));
    }
}

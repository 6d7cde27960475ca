package io.convoy.cli.output;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A plain-text table that fits a given width. If the table is too wide, the widest columns wrap at spaces. */
public final class TextTable {

    private static final int COLUMN_GAP = 2;
    private static final int MIN_COLUMN_WIDTH = 12;

    private final List<List<String>> rows = new ArrayList<>();

    public TextTable(List<String> titles) {
        rows.add(titles.stream()
                .map(title -> title.toUpperCase(java.util.Locale.ROOT))
                .toList());
    }

    public void addRow(List<String> cells) {
        rows.add(cells.stream().map(cell -> cell.replace('\n', ' ')).toList());
    }

    public String render(int width) {
        int[] widths = computeColumnWidths(width);
        return rows.stream().flatMap(row -> renderRow(row, widths)).collect(Collectors.joining());
    }

    /** Renders a row as one or more lines. Cells that do not wrap stay on the first line. */
    private static Stream<String> renderRow(List<String> row, int[] widths) {
        List<List<String>> cells = new ArrayList<>();
        for (int i = 0; i < widths.length; i++) {
            cells.add(wrap(row.get(i), widths[i] - COLUMN_GAP));
        }
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, height).mapToObj(lineIndex -> renderLine(cells, lineIndex, widths));
    }

    private static String renderLine(List<List<String>> cells, int lineIndex, int[] widths) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            List<String> cell = cells.get(i);
            String part = lineIndex < cell.size() ? cell.get(lineIndex) : "";
            text.append(part).append(" ".repeat(widths[i] - part.length()));
        }
        return text.toString().stripTrailing() + "\n";
    }

    private static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        String remaining = text;
        while (remaining.length() > width) {
            int space = remaining.lastIndexOf(' ', width);
            int end = space > 0 ? space : width;
            lines.add(remaining.substring(0, end));
            remaining = remaining.substring(end).stripLeading();
        }
        lines.add(remaining);
        return lines;
    }

    /**
     * Returns column widths that fit the given table width if possible. Columns first shrink to the length of their
     * longest word; only if the table is still too wide do they shrink further, which splits words.
     */
    private int[] computeColumnWidths(int width) {
        int[] widths = new int[rows.get(0).size()];
        int[] wordWidths = new int[widths.length];
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length() + COLUMN_GAP);
                for (String word : row.get(i).split(" ", -1)) {
                    wordWidths[i] = Math.max(wordWidths[i], word.length() + COLUMN_GAP);
                }
            }
        }
        narrowColumns(widths, wordWidths, width);
        narrowColumns(widths, new int[widths.length], width);
        return widths;
    }

    private static void narrowColumns(int[] widths, int[] minimums, int width) {
        for (int excess = IntStream.of(widths).sum() - width - COLUMN_GAP; excess > 0; excess--) {
            IntStream.range(0, widths.length)
                    .filter(i -> widths[i] > Math.max(MIN_COLUMN_WIDTH, minimums[i]))
                    .boxed()
                    .max(Comparator.comparingInt(i -> widths[i]))
                    .ifPresent(widest -> widths[widest]--);
        }
    }
}

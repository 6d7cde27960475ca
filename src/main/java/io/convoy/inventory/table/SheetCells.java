package io.convoy.inventory.table;

import io.convoy.inventory.file.Problems;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamReader;

/** Reads the cells of one XLSX sheet. The value of vertically merged cells is copied into each of their rows. */
final class SheetCells implements XmlFile.Reader {

    private static final Pattern CELL = Pattern.compile("([A-Z]{1,3})(\\d{1,7})");
    private static final Pattern MERGED = Pattern.compile("([A-Z]{1,3})(\\d{1,7}):[A-Z]{1,3}(\\d{1,7})");
    private static final int MOST_COLUMNS = 1000;
    private static final int MOST_CELLS = 4_000_000;

    /** The estimated memory of a non-empty cell, excluding its text. */
    private static final int FILLED = 150;

    /** The estimated memory of one position in the table, even if its cell is empty. */
    private static final int GAP = 16;

    private final SharedTexts texts;
    private final CellFormats formats;
    private final Problems problems;
    private final Map<Integer, Map<Integer, String>> rows = new TreeMap<>();
    private final StringBuilder value = new StringBuilder();
    private String type = "";
    private String style = "";
    private int row;
    private int column;
    private boolean inValue;
    private boolean isFormula;
    private int width;
    private long filled;

    SheetCells(SharedTexts texts, CellFormats formats, Problems problems) {
        this.texts = texts;
        this.formats = formats;
        this.problems = problems;
    }

    @Override
    public void start(String element, XMLStreamReader reader) {
        switch (element) {
            case "row" -> startRow(XmlFile.attribute(reader, "r"));
            case "c" -> startCell(reader);
            case "v", "t" -> inValue = true;
            case "f" -> isFormula = true;
            case "mergeCell" -> merge(XmlFile.attribute(reader, "ref"));
            default -> {}
        }
    }

    private void startRow(String number) {
        row = number.matches("\\d{1,7}") ? Integer.parseInt(number) : row + 1;
        column = -1;
    }

    private void startCell(XMLStreamReader reader) {
        Matcher cell = CELL.matcher(XmlFile.attribute(reader, "r"));
        column = cell.matches() ? number(cell.group(1)) : column + 1;
        type = XmlFile.attribute(reader, "t");
        style = XmlFile.attribute(reader, "s");
        value.setLength(0);
        isFormula = false;
    }

    @Override
    public void end(String element) {
        switch (element) {
            case "v", "t" -> inValue = false;
            case "c" -> put(row, column, text().strip());
            default -> {}
        }
    }

    @Override
    public void text(String text) {
        if (inValue) {
            value.append(text);
        }
    }

    private String text() {
        String raw = value.toString();
        if (isFormula && raw.isEmpty() && !type.equals("str")) {
            return CellText.NO_RESULT;
        }
        return switch (type) {
            case "s" -> texts.get(raw);
            case "inlineStr", "str", "e" -> raw;
            case "b" -> raw.equals("1") ? "true" : "false";
            default -> formats.show(raw, style);
        };
    }

    private void put(int line, int index, String text) {
        if (text.isEmpty() || index >= MOST_COLUMNS) {
            return;
        }
        problems.take(FILLED + text.length());
        rows.computeIfAbsent(line, key -> new TreeMap<>()).put(index, text);
        width = Math.max(width, index + 1);
        filled++;
        if (filled > MOST_CELLS || (long) width * rows.size() > MOST_CELLS) {
            throw problems.refusal(
                    problems.root(line, 1), "The sheet has more cells than a list of clusters: save that alone");
        }
    }

    private void merge(String cells) {
        Matcher merged = MERGED.matcher(cells);
        if (!merged.matches()) {
            return;
        }
        int index = number(merged.group(1));
        int first = Integer.parseInt(merged.group(2));
        String text = rows.getOrDefault(first, Map.of()).getOrDefault(index, "");
        int last = Math.min(Integer.parseInt(merged.group(3)), row);
        for (int line = first + 1; line <= last && !text.isEmpty(); line++) {
            put(line, index, text);
        }
    }

    /** Converts column letters to a zero-based index: A is 0, and AB is 27. */
    private static int number(String letters) {
        return letters.chars().reduce(0, (number, letter) -> number * 26 + letter - 'A' + 1) - 1;
    }

    List<TableLine> lines() {
        problems.take((long) width * rows.size() * GAP);
        List<TableLine> lines = new ArrayList<>();
        rows.forEach((number, cells) -> {
            String[] line = new String[width];
            Arrays.setAll(line, index -> cells.getOrDefault(index, ""));
            lines.add(new TableLine(number, List.of(line)));
        });
        return lines;
    }
}

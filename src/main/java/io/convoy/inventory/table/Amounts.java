package io.convoy.inventory.table;

import io.convoy.inventory.file.Notes;
import io.convoy.inventory.file.Place;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.model.Quoted;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Normalizes numbers and sizes as spreadsheets write them, such as {@code 1,5TiB}, {@code 1.024,5 GiB}, {@code 1 024
 * GB} or {@code 3.0}.
 *
 * @param decimalComma whether an ambiguous comma is a decimal separator rather than a thousands separator
 * @param defaultUnit the unit from the column's header, for sizes that have none; empty if the header names no unit
 */
record Amounts(boolean decimalComma, String unit, Notes notes) {

    private static final int LONGEST = 60;
    private static final Pattern FORM = Pattern.compile("([\\d.,'’\\h]*\\d)\\h*([A-Za-z]*)");
    private static final Pattern UNIT = Pattern.compile("([KMGTPkmgtp]?)(i?)[bBo]?|[Bb]ytes|[Oo]ctets");
    private static final Pattern UNIT_IN_HEADER = Pattern.compile("(?i).*[(\\[ _]([KMGTP]i?B)[)\\]]?");
    private static final Pattern DECIMALS = Pattern.compile(".*\\d,\\d{1,2}(\\D.*)?");
    private static final Pattern DECIMALS_AFTER_POINT = Pattern.compile("[^,]*\\d\\.\\d{1,2}(\\D[^,]*)?");
    private static final Pattern NODES = Pattern.compile("(?i)(nodes?|brokers?|hosts?|servers?|vms?|x|knoten)?");
    private static final String PREFIXES = "KMGTP";

    static Amounts of(Table table, TableHeader header, Notes notes) {
        boolean comma =
                has(DECIMALS, table, header) || (table.decimalComma() && !has(DECIMALS_AFTER_POINT, table, header));
        Matcher unit = UNIT_IN_HEADER.matcher(sizeHeader(header));
        return new Amounts(comma, unit.matches() ? unit.group(1) : "", notes);
    }

    private static boolean has(Pattern form, Table table, TableHeader header) {
        return sizeCells(table, header)
                .anyMatch(cell -> cell.length() < LONGEST && form.matcher(cell).matches());
    }

    private static Stream<String> sizeCells(Table table, TableHeader header) {
        Integer index = header.columns().get(Column.DATA_SIZE);
        return index == null
                ? Stream.empty()
                : table.lines().stream()
                        .map(TableLine::cells)
                        .filter(cells -> index < cells.size())
                        .map(cells -> cells.get(index));
    }

    private static String sizeHeader(TableHeader header) {
        Integer index = header.columns().get(Column.DATA_SIZE);
        return index == null ? "" : header.line().cells().get(index);
    }

    /** Returns the cell's value in the inventory's notation. Text that is not an amount is returned unchanged. */
    String read(Column column, Place cell, String text) {
        return switch (column) {
            case DATA_SIZE, LOAD -> size(cell, text);
            case NODES -> whole(text);
            default -> text;
        };
    }

    private String whole(String text) {
        Matcher matcher = FORM.matcher(text);
        if (text.length() > LONGEST
                || !matcher.matches()
                || !NODES.matcher(matcher.group(2)).matches()) {
            return text;
        }
        String number = number(matcher.group(1)).replaceFirst("\\.0+$", "");
        return number.matches("\\d+") ? number : text;
    }

    private String size(Place cell, String text) {
        Matcher matcher = FORM.matcher(text);
        if (text.length() > LONGEST || !matcher.matches()) {
            return text;
        }
        String number = number(matcher.group(1));
        String given = matcher.group(2).isEmpty() ? unit : matcher.group(2);
        Matcher known = UNIT.matcher(given);
        if (given.isEmpty() || !known.matches() || !number.matches("\\d+(\\.\\d+)?")) {
            return text;
        }
        String prefix = known.group(1) == null ? "" : known.group(1).toUpperCase(Locale.ROOT);
        boolean decimal = !prefix.isEmpty() && known.group(2).isEmpty();
        String read = decimal ? bytes(number, prefix) : number + prefix + (prefix.isEmpty() ? "B" : "iB");
        boolean grouped = !number.contains(".") && matcher.group(1).matches(".*[.,].*");
        if (decimal || grouped || matcher.group(2).isEmpty()) {
            notes.guessed(
                    cell, "size " + Quoted.of(text) + " was read as " + number + " " + prefix + (decimal ? "B" : "iB"));
        }
        return read;
    }

    /** Converts a size in a decimal unit, such as GB, to bytes using powers of 1000. */
    private static String bytes(String number, String prefix) {
        int power = 3 * (PREFIXES.indexOf(prefix) + 1);
        return new BigDecimal(number).scaleByPowerOfTen(power).toBigInteger() + "B";
    }

    /** Returns the number with a decimal point and without thousands separators. */
    private String number(String written) {
        String digits = written.replaceAll("[\\h'’]", "");
        int comma = digits.lastIndexOf(',');
        int point = digits.lastIndexOf('.');
        if (comma >= 0 && point >= 0) {
            return comma > point ? withPoint(digits, '.', ',') : withPoint(digits, ',', '.');
        }
        if (comma >= 0) {
            boolean thousands = (!decimalComma && isGrouped(digits, ",")) || comma != digits.indexOf(',');
            return thousands ? digits.replace(",", "") : digits.replace(',', '.');
        }
        return decimalComma && isGrouped(digits, "\\.") ? digits.replace(".", "") : digits;
    }

    private static String withPoint(String digits, char thousands, char decimals) {
        return digits.replace(String.valueOf(thousands), "").replace(decimals, '.');
    }

    private static boolean isGrouped(String digits, String separator) {
        List<String> groups = List.of(digits.split(separator, -1));
        return groups.size() > 1
                && groups.get(0).matches("\\d{1,3}")
                && groups.subList(1, groups.size()).stream().allMatch(group -> group.matches("\\d{3}"));
    }
}

package io.convoy.inventory.table;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamReader;

/**
 * Formats the numbers of a workbook as a spreadsheet displays them: {@code 4.10} instead of 4.1, {@code 1.5 TiB} with
 * its unit, and a date instead of its serial number.
 */
final class CellFormats implements XmlFile.Reader {

    /** Day zero of the 1900 date system. It is 30 December because spreadsheets wrongly treat 1900 as a leap year. */
    static final LocalDate FIRST_DAY = LocalDate.of(1899, 12, 30);

    static final LocalDate FIRST_DAY_ON_A_MAC = LocalDate.of(1904, 1, 1);

    private static final Pattern DATE = Pattern.compile("[ymdhs]", Pattern.CASE_INSENSITIVE);
    private static final Pattern DECIMALS = Pattern.compile("\\.(0+)");
    private static final Pattern UNIT = Pattern.compile("[0#]\\s*\"([^\"]*)\"\\s*$");
    private static final MathContext SHOWN = new MathContext(15);
    private static final int LONGEST = 32;
    private static final BigDecimal LAST_DAY = BigDecimal.valueOf(2_958_465);

    private final Map<String, String> codes =
            new HashMap<>(Map.of("2", "0.00", "4", "#,##0.00", "10", "0.00%", "9", "0%"));
    private final List<String> formats = new ArrayList<>();
    private final LocalDate firstDay;
    private boolean inCells;

    CellFormats(LocalDate firstDay) {
        this.firstDay = firstDay;
        for (int id : List.of(14, 15, 16, 17, 18, 19, 20, 21, 22, 45, 46, 47)) {
            codes.put(String.valueOf(id), "d");
        }
    }

    @Override
    public void start(String element, XMLStreamReader reader) {
        switch (element) {
            case "numFmt" -> codes.put(XmlFile.attribute(reader, "numFmtId"), XmlFile.attribute(reader, "formatCode"));
            case "cellXfs" -> inCells = true;
            case "xf" -> {
                if (inCells) {
                    formats.add(XmlFile.attribute(reader, "numFmtId"));
                }
            }
            default -> {}
        }
    }

    @Override
    public void end(String element) {
        inCells = inCells && !element.equals("cellXfs");
    }

    /** Formats a number according to its cell's style, but never drops significant decimals. */
    String show(String number, String style) {
        if (!number.matches("-?\\d*\\.?\\d+(E[+-]?\\d{1,2})?") || number.length() > LONGEST) {
            return number;
        }
        BigDecimal value = new BigDecimal(number).round(SHOWN);
        String code = code(style);
        String plain = code.replaceAll("\"[^\"]*\"|\\[[^]]*]|\\\\.", "");
        if (DATE.matcher(plain).find() && !plain.equalsIgnoreCase("general")) {
            return value.signum() >= 0 && value.compareTo(LAST_DAY) <= 0 ? date(value) : number;
        }
        Matcher decimals = DECIMALS.matcher(plain);
        int shown = decimals.find() ? Math.min(decimals.group(1).length(), LONGEST) : 0;
        if (plain.contains("%")) {
            return value.movePointRight(2).stripTrailingZeros().toPlainString() + "%";
        }
        BigDecimal shortest = value.stripTrailingZeros();
        Matcher unit = UNIT.matcher(code);
        return shortest.setScale(Math.max(shown, Math.max(0, shortest.scale()))).toPlainString()
                + (unit.find() ? " " + unit.group(1).strip() : "");
    }

    private String code(String style) {
        int index = style.matches("\\d{1,9}") ? Integer.parseInt(style) : 0;
        String code = index < formats.size() ? codes.getOrDefault(formats.get(index), "") : "";
        return code.split(";", 2)[0];
    }

    private String date(BigDecimal days) {
        LocalDateTime time = firstDay.atStartOfDay()
                .plus(
                        days.movePointRight(3)
                                .multiply(BigDecimal.valueOf(86_400))
                                .longValue(),
                        ChronoUnit.MILLIS)
                .truncatedTo(ChronoUnit.SECONDS);
        return time.toLocalTime().toSecondOfDay() == 0 ? time.toLocalDate().toString() : time.toString();
    }
}

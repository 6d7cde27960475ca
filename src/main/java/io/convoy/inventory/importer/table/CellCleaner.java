package io.convoy.inventory.importer.table;

import io.convoy.inventory.importer.merge.Column;
import io.convoy.inventory.importer.merge.LabelColumns;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.SourceLocation;
import io.convoy.inventory.model.Quoted;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes spreadsheet artifacts from the text of a cell. */
record CellCleaner(ProblemCollector problems) {

    /** Matches non-breaking spaces, which are replaced with ordinary ones. */
    private static final Pattern NON_BREAKING_SPACES = Pattern.compile("[\\u00A0\\u2007\\u202F]");

    /** Joiners between two non-ASCII characters are kept: they are part of the spelling in Persian and in emoji. */
    private static final Pattern INVISIBLE_CHARACTERS = Pattern.compile("[\\u200B\\u200E\\u200F\\u2060\\uFEFF]"
            + "|(?<!\\P{ASCII})[\\u200C\\u200D]+|[\\u200C\\u200D]+(?!\\P{ASCII})");

    /** Matches the markers that force a spreadsheet to treat a value as text: {@code ="4.10"} and {@code '4.10}. */
    private static final Pattern TEXT_MARKER = Pattern.compile("=\"(.*)\"|'(.*?)'?", Pattern.DOTALL);

    /** The placeholders that stand for an unknown value and count as an empty cell. */
    private static final Set<String> EMPTY_PLACEHOLDERS = Set.of(
            "-", "--", "---", "–", "—", "?", "n/a", "n.a.", "null", "(null)", "<null>", "\\n", "nan", "none", "nil",
            "tbd", "tba", "(blank)", "(empty)", "#n/a");

    /** Further remarks for an unknown value. In a column that takes any word, such as the tier, they are values. */
    private static final Pattern REMARK = Pattern.compile("(?i)tbc|todo|unknown|not known|na|\\?+|to be \\w+");

    private static final Pattern SEVERAL_HOSTS = Pattern.compile("[,;\\n]|[\\[{]\\d{1,9}[-:.]");

    private static final Pattern FORMULA_ERROR = Pattern.compile("#[A-Z][A-Z0-9/_]+[!?]");

    /** Matches the dates into which a spreadsheet turns versions such as {@code 4.1} and {@code 3-9}. */
    private static final Pattern DATE = Pattern.compile(
            "(?i)\\d{4}-\\d\\d-\\d\\d.*|\\d{1,2}([./-])\\d{1,2}\\1\\d{4}|\\d{1,2}/\\d{1,2}/\\d{2}|\\d{1,2}[. -]{1,2}\\p{L}{3,9}\\.?([ -]\\d{2,4})?"
                    + "|\\p{L}{3,9}[. -]{1,2}\\d{1,4}");

    /**
     * A dummy version that stands in for one that the spreadsheet turned into a date. That cell has already been
     * reported, and the dummy avoids a second error about a missing version.
     */
    private static final String PLACEHOLDER_VERSION = "0.0";

    /**
     * The text that stands in for a formula cell without a cached result. This occurs when a program wrote the workbook
     * and no spreadsheet application has evaluated it.
     */
    static final String UNEVALUATED_FORMULA = "#NO_RESULT!";

    private static final int MAX_LENGTH = 40;

    /**
     * Returns the cell's text without invisible characters, surrounding whitespace, and the markers that force a
     * spreadsheet to treat a value as text, as in {@code ="4.10"}.
     */
    static String stripArtifacts(String cell) {
        String text = INVISIBLE_CHARACTERS
                .matcher(NON_BREAKING_SPACES.matcher(cell).replaceAll(" "))
                .replaceAll("")
                .strip();
        boolean mayBeMarked = text.startsWith("=\"") || text.startsWith("'");
        Matcher marked = TEXT_MARKER.matcher(mayBeMarked ? text : "");
        if (!marked.matches()) {
            return text;
        }
        return (marked.group(1) == null ? marked.group(2) : marked.group(1)).strip();
    }

    /**
     * Returns the cell's value, or an empty string if it holds a placeholder such as {@code n/a} or a formula error
     * such as {@code #REF!}.
     */
    String readValue(SourceLocation location, String text) {
        if (text.length() > MAX_LENGTH) {
            return text;
        }
        if (isFormulaError(text)) {
            problems.notes()
                    .addIgnored(location, "the formula of this cell has failed (" + text + "): it counts as empty");
            return "";
        }
        return isPlaceholder(text) ? "" : text;
    }

    static boolean isFormulaError(String text) {
        return text.startsWith("#") && FORMULA_ERROR.matcher(text).matches();
    }

    static boolean isPlaceholder(String text) {
        return EMPTY_PLACEHOLDERS.contains(text.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns the value of a cell in a recognised column. A version that the spreadsheet has turned into a date is
     * reported as a problem, and so are several hosts in the cell for one.
     */
    String readValue(Column column, SourceLocation location, String text) {
        boolean isFreeText = column == Column.CLUSTER || column == Column.TEAM || column == Column.CONTACT;
        String value = readValue(location, isFreeText ? text : LabelColumns.toNarrow(text));
        if (!value.isEmpty() && isRemark(column, value)) {
            problems.notes().addIgnored(location, column.header() + " " + Quoted.of(value) + ": it counts as unknown");
            return "";
        }
        if (column == Column.VERSION
                && value.length() <= MAX_LENGTH
                && DATE.matcher(value).matches()) {
            problems.add(
                    location,
                    Quoted.of(value)
                            + " is a date: the spreadsheet has converted the version; format the column as text, and"
                            + " write the version again");
            return PLACEHOLDER_VERSION;
        }
        if (column == Column.HOST && SEVERAL_HOSTS.matcher(value).find()) {
            problems.add(location, Quoted.of(value) + " stands for several hosts: give each its own row");
        }
        return value;
    }

    private static boolean isRemark(Column column, String value) {
        return switch (column) {
            case DATA_SIZE, LOAD -> value.chars().noneMatch(Character::isDigit);
            case ENVIRONMENT, CONTACT_POINTS, METADATA, ZOOKEEPER, CHROOT ->
                REMARK.matcher(value).matches();
            case TEAM, CONTACT -> false;
            default -> value.matches("\\?+");
        };
    }
}

package io.convoy.web.console.imports;

import io.convoy.common.base.Problem;
import io.convoy.common.base.Refusal;
import io.convoy.common.base.Texts;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.binding.SourceFile;
import io.convoy.inventory.importer.syntax.ProblemCollector;
import io.convoy.inventory.importer.syntax.TextDecoder;
import io.convoy.inventory.importer.table.TableReader;
import java.util.List;
import java.util.function.Function;

/**
 * Why an import was refused, for the import page.
 *
 * @param more the number of problems that are not listed
 */
record ImportFailure(String summary, List<Row> rows, int more) {

    private static final int MAX_ROWS = 100;
    private static final int MAX_EXCERPT_LENGTH = 160;

    /**
     * One problem.
     *
     * @param line the line in the user's file, or 0
     * @param excerpt the start of that line; empty unless the file is a CSV table
     */
    record Row(int line, String message, String excerpt) {}

    /**
     * Describes problems in the uploaded file. The offending lines are quoted only from a CSV table, because files in
     * other formats may contain secrets.
     */
    static ImportFailure inFile(Refusal refusal, SourceFile file, boolean isTable) {
        List<String> lines = isTable && !TableReader.isWorkbook(file.content())
                ? TextDecoder.decodeAnyCharset(file.content(), new ProblemCollector())
                        .lines()
                        .toList()
                : List.of();
        // The only remedy of an import is a mapping file. For a table, this page has a form instead.
        String summary = isTable && !refusal.detail().equals(refusal.summary())
                ? refusal.summary() + ". Check how the columns are read"
                : refusal.detail();
        return of(
                summary,
                refusal,
                problem -> InventoryReader.MAPPING_FILE.equals(problem.file())
                        ? new Row(0, problem.message(), "")
                        : new Row(problem.line(), problem.message(), quoteLine(lines, problem.line())));
    }

    /**
     * Describes problems with the migration targets that the user chose in the form. Line numbers are omitted, because
     * they refer to a generated inventory file that the user never sees.
     */
    static ImportFailure inTargets(Refusal refusal) {
        return of(refusal.summary(), refusal, problem -> new Row(0, problem.message(), ""));
    }

    private static ImportFailure of(String summary, Refusal refusal, Function<Problem, Row> toRow) {
        List<Row> rows = refusal.problems().stream().map(toRow).distinct().toList();

        return new ImportFailure(summary, rows.stream().limit(MAX_ROWS).toList(), Math.max(0, rows.size() - MAX_ROWS));
    }

    private static String quoteLine(List<String> lines, int number) {
        String line = number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
        return Texts.truncate(line, MAX_EXCERPT_LENGTH);
    }
}

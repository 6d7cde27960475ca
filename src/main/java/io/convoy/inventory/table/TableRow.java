package io.convoy.inventory.table;

import io.convoy.inventory.file.SourceLocation;
import java.util.List;

/**
 * A data row, with as many cells as the header. A cell's location is its line and its spreadsheet column number.
 *
 * @param environment the environment named by a heading above the row; empty if there is none
 */
record TableRow(SourceLocation location, List<String> cells, String environment) {

    SourceLocation locateCell(int index, String header) {
        return location.child(location.line(), index + 1, header);
    }
}

package io.convoy.inventory.table;

import io.convoy.inventory.file.Place;
import java.util.List;

/**
 * A data row, with as many cells as the header. A cell's location is its line and its spreadsheet column number.
 *
 * @param environment the environment named by a heading above the row; empty if there is none
 */
record TableRow(Place place, List<String> cells, String environment) {

    Place cell(int index, String header) {
        return place.child(place.line(), index + 1, header);
    }
}

package io.convoy.inventory.file;

import java.util.List;

/**
 * One column of an imported table, for a form in which the operator corrects the mapping.
 *
 * @param target how the column is read, or Convoy's proposal if the table was refused: the name of an inventory column,
 *     {@code label} or {@code ignore}
 * @param samples the first few distinct values
 */
public record TableColumn(String header, String target, List<String> samples) {

    public TableColumn {
        samples = List.copyOf(samples);
    }
}

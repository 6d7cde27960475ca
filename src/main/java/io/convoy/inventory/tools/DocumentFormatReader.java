package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.FactCollector;

/**
 * Recognises one external tool's YAML or JSON documents, and extracts the clusters and nodes that they describe for the
 * import into Convoy's inventory.
 */
interface DocumentFormatReader {

    ImportFormat format();

    boolean canRead(DocumentNode document);

    /** Adds the values found in the document to the collector, as rows that describe nodes and their clusters. */
    void read(DocumentNode document, FactCollector collector);
}

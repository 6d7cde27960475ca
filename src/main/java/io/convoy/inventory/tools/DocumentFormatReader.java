package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.DocumentNode;
import io.convoy.inventory.gathering.FactCollector;

/** Recognises and reads one external tool's YAML or JSON documents. */
interface DocumentFormatReader {

    ImportFormat format();

    boolean canRead(DocumentNode document);

    void read(DocumentNode document, FactCollector collector);
}

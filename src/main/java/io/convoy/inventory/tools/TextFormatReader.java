package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.gathering.FactCollector;

/** Recognises and reads one external tool's line-based text format. */
interface TextFormatReader {

    ImportFormat format();

    boolean canRead(String text);

    void read(String text, FactCollector collector);
}

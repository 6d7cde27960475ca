package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.gathering.Gathering;

/** Recognises and reads one external tool's line-based text format. */
interface TextTool {

    ImportFormat format();

    boolean knows(String text);

    void read(String text, Gathering gathering);
}

package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Part;
import io.convoy.inventory.gathering.Gathering;

/** Recognises and reads one external tool's YAML or JSON documents. */
interface DocumentTool {

    ImportFormat format();

    boolean knows(Part document);

    void read(Part document, Gathering gathering);
}

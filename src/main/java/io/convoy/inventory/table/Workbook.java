package io.convoy.inventory.table;

import io.convoy.inventory.file.Problems;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.stream.XMLStreamReader;

/** Reads an XLSX workbook as one table for each visible sheet. */
final class Workbook implements XmlFile.Reader {

    private final Map<String, String> files = new HashMap<>();
    private final List<Sheet> sheets = new ArrayList<>();
    private LocalDate firstDay = CellFormats.FIRST_DAY;

    private record Sheet(String name, String id) {}

    private Workbook() {}

    static List<Table> read(byte[] file, Problems problems) {
        ZipParts parts = ZipParts.read(file, problems);
        Workbook workbook = new Workbook();
        SharedTexts texts = new SharedTexts(problems);
        parts.part("xl/_rels/workbook.xml.rels").ifPresent(xml -> xml.tell(workbook, problems));
        parts.part("xl/workbook.xml").ifPresent(xml -> xml.tell(workbook, problems));
        CellFormats formats = new CellFormats(workbook.firstDay);
        parts.part("xl/sharedStrings.xml").ifPresent(xml -> xml.tell(texts, problems));
        parts.part("xl/styles.xml").ifPresent(xml -> xml.tell(formats, problems));
        List<Table> tables = new ArrayList<>();
        for (Sheet sheet : workbook.sheets) {
            SheetCells cells = new SheetCells(texts, formats, problems);
            parts.part(workbook.files.getOrDefault(sheet.id(), "")).ifPresent(xml -> xml.tell(cells, problems));
            tables.add(new Table(sheet.name(), cells.lines(), false));
        }
        return tables;
    }

    @Override
    public void start(String element, XMLStreamReader reader) {
        if (element.equals("Relationship")) {
            String target = XmlFile.attribute(reader, "Target");
            files.put(XmlFile.attribute(reader, "Id"), target.startsWith("/") ? target.substring(1) : "xl/" + target);
        } else if (element.equals("workbookPr")
                && List.of("1", "true").contains(XmlFile.attribute(reader, "date1904"))) {
            firstDay = CellFormats.FIRST_DAY_ON_A_MAC;
        } else if (element.equals("sheet")
                && !XmlFile.attribute(reader, "state").contains("idden")) {
            sheets.add(new Sheet(XmlFile.attribute(reader, "name"), XmlFile.attribute(reader, "id")));
        }
    }
}

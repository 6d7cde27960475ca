package io.convoy.inventory.table;

import io.convoy.inventory.file.Problems;
import java.io.ByteArrayInputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** An XML part of a workbook. DTDs and external entities are disabled when it is parsed. */
final class XmlFile {

    /** Receives the elements and text of the file in document order. */
    interface Reader {

        void start(String element, XMLStreamReader attributes);

        default void end(String element) {}

        default void text(String text) {}
    }

    private static final XMLInputFactory FACTORY = factory();

    private final byte[] content;

    XmlFile(byte[] content) {
        this.content = content;
    }

    private static XMLInputFactory factory() {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        return factory;
    }

    void tell(Reader listener, Problems problems) {
        try {
            XMLStreamReader reader = FACTORY.createXMLStreamReader(new ByteArrayInputStream(content));
            while (reader.hasNext()) {
                switch (reader.next()) {
                    case XMLStreamConstants.START_ELEMENT -> listener.start(reader.getLocalName(), reader);
                    case XMLStreamConstants.END_ELEMENT -> listener.end(reader.getLocalName());
                    case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA, XMLStreamConstants.SPACE ->
                        listener.text(reader.getText());
                    default -> {}
                }
            }
        } catch (XMLStreamException e) {
            throw problems.refusal(problems.root(1, 1), "The workbook is damaged: save it again, or as CSV");
        }
    }

    static String attribute(XMLStreamReader reader, String name) {
        for (int i = 0; i < reader.getAttributeCount(); i++) {
            if (reader.getAttributeLocalName(i).equals(name)) {
                return reader.getAttributeValue(i);
            }
        }
        return "";
    }
}

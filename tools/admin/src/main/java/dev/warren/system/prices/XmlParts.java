package dev.warren.system.prices;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the XML files in a workbook, regardless of their namespaces. */
record XmlParts(ZipFile zip) {

    /** Returns the attributes of each element with this name. */
    List<Map<String, String>> elements(String part, String name) throws IOException {
        var found = new ArrayList<Map<String, String>>();
        visit(part, element -> {
            if (element.getLocalName().equals(name)) {
                found.add(IntStream.range(0, element.getAttributeCount())
                        .boxed()
                        .collect(Collectors.toMap(
                                element::getAttributeLocalName, element::getAttributeValue, (first, second) -> first)));
            }
        });
        return found;
    }

    /** Passes on the start of each element. A part that does not exist has none. */
    void visit(String part, Consumer<XMLStreamReader> visitor) throws IOException {
        var entry =
                zip.stream().filter(it -> it.getName().equalsIgnoreCase(part)).findFirst();
        if (entry.isEmpty()) {
            return;
        }
        var factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        try (var bytes = zip.getInputStream(entry.get())) {
            for (var xml = factory.createXMLStreamReader(bytes); xml.hasNext(); ) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                    visitor.accept(xml);
                }
            }
        } catch (XMLStreamException e) {
            throw new IOException(part + " is not valid XML", e);
        }
    }

    static String attribute(XMLStreamReader element, String name, String otherwise) {
        String value = element.getAttributeValue(null, name);
        return value == null ? otherwise : value;
    }

    static boolean isTrue(String value) {
        return value.equals("1") || value.equals("true");
    }
}

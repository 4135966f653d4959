package dev.warren.system.release;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A POM in a Maven repository or in the checkout. */
record Pom(Path file) {

    /** Returns the texts at an XPath that starts below {@code project}. */
    List<String> all(String path) {
        try {
            var project = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
            var nodes = (NodeList)
                    XPathFactory.newDefaultInstance().newXPath().evaluate(path, project, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> nodes.item(i).getTextContent().strip())
                    .toList();
        } catch (IOException | SAXException | ParserConfigurationException | XPathExpressionException e) {
            throw new IllegalStateException("Could not read %s from %s".formatted(path, file), e);
        }
    }

    /** Returns the first text at the path, or an empty string. */
    String text(String path) {
        return all(path).stream().findFirst().orElse("");
    }

    String artifactId() {
        return text("artifactId");
    }

    boolean hasJar() {
        return !text("packaging").equals("pom");
    }

    /** Returns the file of the same artifact with an ending such as {@code -sources.jar}. */
    Path sibling(String ending) {
        return Path.of(file.toString().replaceFirst("\\.pom$", ending));
    }
}

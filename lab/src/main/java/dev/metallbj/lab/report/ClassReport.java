package dev.metallbj.lab.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The result of one test class, as Surefire and Failsafe report it.
 *
 * @param name the class name without the project's package prefix
 * @param seconds the elapsed time, including setup
 * @param skipReasons one entry for each skipped test
 */
record ClassReport(String name, double seconds, List<String> skipReasons) {

    /** Reads a {@code TEST-*.xml} file. */
    static ClassReport read(Path file) throws IOException {
        Element suite;
        try {
            suite = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(file + " is not a valid test report; delete it and run the tests again", e);
        }
        List<String> reasons = new ArrayList<>();
        NodeList skipped = suite.getElementsByTagName("skipped");
        for (int i = 0; i < skipped.getLength(); i++) {
            reasons.add(reason((Element) skipped.item(i)));
        }
        return new ClassReport(
                suite.getAttribute("name").replace("dev.metallbj.", ""),
                Double.parseDouble(suite.getAttribute("time")),
                List.copyOf(reasons));
    }

    /** A disabled test has a message. An aborted test has only the stack trace of the failed assumption. */
    private static String reason(Element skipped) {
        String text = skipped.hasAttribute("message") ? skipped.getAttribute("message") : skipped.getTextContent();
        String reason = text.strip()
                .lines()
                .findFirst()
                .orElse("")
                .replaceFirst("^org\\.opentest4j\\.TestAbortedException:? ?", "")
                .replaceFirst("^Assumption failed: ", "");
        return reason.isEmpty() ? "no reason given" : reason;
    }
}

package dev.metallbj.lab.picture;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.picture.AddressPath.Speaker;
import dev.metallbj.lab.picture.FailoverTimeline.Moment;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;

/** Tests the SVG diagrams of the manual. With {@code -Ddocs.update=true}, regenerates them from the recording. */
class PicturesTest {
    private static final int MAX_LENGTH = 30_000;

    @Test
    void publishedPicturesMatchTheRecording() throws Exception {
        Path directory = ProjectFiles.get(Pictures.DIRECTORY);
        Recording recording = Recording.read(directory.resolve(Pictures.RECORDING));
        if (Boolean.getBoolean("docs.update")) {
            Pictures.write(recording, directory);
        }
        for (Map.Entry<String, String> picture : Pictures.draw(recording).entrySet()) {
            assertEquals(
                    picture.getValue(),
                    Files.readString(directory.resolve(picture.getKey())),
                    picture.getKey() + " does not match the recording; run this test with -Ddocs.update=true");
            assertTrue(picture.getValue().length() < MAX_LENGTH, picture.getKey());
        }
    }

    @Test
    void everyNumberAndNameAppearsAsText() throws Exception {
        FailoverTimeline failover = new FailoverTimeline(
                "192.0.2.7",
                "node-x",
                "node-y",
                List.of(new Moment(0, "last"), new Moment(341, "answered"), new Moment(123, "a < b & \"c\"")));
        AddressPath path = new AddressPath(
                "shop/web",
                "lan",
                "192.0.2.7",
                List.of(new Speaker("node-x", "02:00:00:00:00:01"), new Speaker("node-y", "02:00:00:00:00:02")),
                "198.51.100.9",
                1.26);
        Map<String, String> pictures = Pictures.draw(
                new Recording(path, failover, List.of("[   1.0 s] Pulled", "   0 ms    last", "   123 ms  \u0007<b>")));

        List<String> timeline = texts(requireNonNull(pictures.get("failover.svg")));
        assertTrue(
                timeline.containsAll(List.of("unreachable for 341 ms", "0 ms", "123 ms", "341 ms", "a < b & \"c\"")),
                timeline::toString);
        assertTrue(timeline.indexOf("123 ms") < timeline.indexOf("341 ms"), timeline::toString);
        List<String> pathTexts = texts(requireNonNull(pictures.get("path.svg")));
        assertTrue(
                pathTexts.containsAll(List.of("shop/web", "IPAddressPool lan", "node-x", "node-y", "198.51.100.9")),
                pathTexts::toString);
        assertTrue(
                pathTexts.containsAll(List.of(
                        "192.0.2.7 is at 02:00:00:00:00:01",
                        "receives the reply after 1.3 ms and sends its traffic to node-x")),
                pathTexts::toString);
        assertEquals(
                List.of("$ make demo", "...", "[   1.0 s] Pulled", "   0 ms    last", "   123 ms  ?<b>"),
                texts(requireNonNull(pictures.get("demo.svg"))));
    }

    /** Returns the content of the text elements. Fails if the SVG is not well-formed XML. */
    private static List<String> texts(String svg) throws Exception {
        NodeList elements = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)))
                .getElementsByTagName("text");
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < elements.getLength(); i++) {
            texts.add(elements.item(i).getTextContent());
        }
        return texts;
    }
}

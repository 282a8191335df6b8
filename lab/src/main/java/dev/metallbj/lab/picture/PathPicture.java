package dev.metallbj.lab.picture;

import dev.metallbj.lab.picture.AddressPath.Speaker;
import java.util.Locale;

/** Draws how an IP is assigned and announced: the API objects, the speakers and a client. */
final class PathPicture {
    private static final int LEFT = 24;
    private static final int RIGHT = Svg.WIDTH - LEFT;
    private static final int BOX = 228;
    private static final int HEIGHT = 76;
    private static final int API = 60;
    private static final int SPEAKERS = 176;
    private static final int SPEAKER = SPEAKERS + 38;
    private static final int WIRE = SPEAKER + HEIGHT + 12;
    private static final int CLIENT = WIRE + 60;

    private PathPicture() {}

    static String draw(AddressPath path) {
        Speaker winner = path.speakers().getFirst();
        String title = "How " + path.ip() + " is assigned and announced";
        String description = "Service " + path.service() + " requests an IP. The controller allocates " + path.ip()
                + " from pool " + path.pool()
                + " and writes it to the Service status. Every speaker elects the same node, "
                + winner.node() + ". Only that node replies to the client's ARP request, with " + winner.mac() + ".";
        Svg svg = new Svg(CLIENT + 64, title, description, Svg.STYLE).text(LEFT, 36, "title", title);
        drawApi(svg, path);
        drawSpeakers(svg, path);
        svg.arrow(60, SPEAKER + HEIGHT, 60, CLIENT)
                .text(74, WIRE + 34, "code", path.ip() + " is at " + winner.mac())
                .arrow(430, CLIENT, 430, WIRE)
                .text(444, WIRE + 34, "code", "ARP: who has " + path.ip() + "?")
                .box(LEFT, CLIENT, RIGHT - LEFT, 40, "box")
                .text(LEFT + 14, CLIENT + 25, "name", "Client")
                .text(LEFT + 74, CLIENT + 25, "code", path.client())
                .text(
                        LEFT + 216,
                        CLIENT + 25,
                        "quiet",
                        String.format(
                                Locale.ROOT,
                                "receives the reply after %.1f ms and sends its traffic to %s",
                                path.answerMillis(),
                                winner.node()));
        return svg.end();
    }

    private static void drawApi(Svg svg, AddressPath path) {
        int next = (RIGHT - LEFT - BOX) / 2;
        int middle = API + HEIGHT / 2;
        box(svg, LEFT, API, "box", "Service", path.service(), "type: LoadBalancer");
        svg.arrow(LEFT + BOX, middle, LEFT + next, middle);
        box(svg, LEFT + next, API, "box", "Controller", "IPAddressPool " + path.pool(), "allocates a free IP");
        svg.arrow(LEFT + next + BOX, middle, LEFT + 2 * next, middle);
        box(svg, LEFT + 2 * next, API, "box", "Service status", path.ip(), "watched by every speaker");
        svg.arrow(RIGHT - BOX / 2.0, API + HEIGHT, RIGHT - BOX / 2.0, SPEAKERS);
    }

    private static void drawSpeakers(Svg svg, AddressPath path) {
        svg.box(LEFT, SPEAKERS, RIGHT - LEFT, WIRE - SPEAKERS, "ground")
                .text(
                        LEFT + 14,
                        SPEAKERS + 25,
                        "name",
                        "Election: all speakers rank the nodes alike; the first announces");
        int x = LEFT + 12;
        for (int i = 0; i < path.speakers().size(); i++) {
            Speaker speaker = path.speakers().get(i);
            String role = i == 0 ? "announces " + path.ip() : i == 1 ? "standby, next to take over" : "standby";
            box(svg, x, SPEAKER, i == 0 ? "chosen" : "box", speaker.node(), speaker.mac(), role);
            x += BOX + 22;
        }
    }

    private static void box(Svg svg, int x, int y, String cssClass, String name, String code, String remark) {
        svg.box(x, y, BOX, HEIGHT, cssClass)
                .text(x + 14, y + 23, "name", name)
                .text(x + 14, y + 44, "code", code)
                .text(x + 14, y + 64, "quiet", remark);
    }
}

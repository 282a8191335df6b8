package dev.metallbj.lab.picture;

import dev.metallbj.lab.picture.AddressPath.Speaker;

/** Draws which node replies to ARP and which gets the traffic while a speaker is replaced. */
final class StandInPicture {
    private static final int LEFT = 24;
    private static final int RIGHT = Svg.WIDTH - LEFT;
    private static final int BOX = 340;
    private static final int HEIGHT = 76;
    private static final int NODES = 60;
    private static final int CLIENT = NODES + HEIGHT + 96;

    private StandInPicture() {}

    static String draw(AddressPath path) {
        Speaker owner = path.speakers().getFirst();
        Speaker next = path.speakers().get(1);
        String title = "Stand-in while the speaker on " + owner.node() + " restarts";
        String description =
                owner.node() + " holds " + path.ip() + ", but its speaker is down. The speaker on " + next.node()
                        + " replies to the client's ARP request with the MAC address of " + owner.node()
                        + ". The client keeps sending traffic to that node, so its connections stay open.";
        int right = RIGHT - BOX;
        int below = NODES + HEIGHT;
        return new Svg(CLIENT + 64, title, description, Svg.STYLE)
                .text(LEFT, 36, "title", title)
                .box(LEFT, NODES, BOX, HEIGHT, "chosen")
                .text(LEFT + 14, NODES + 23, "name", owner.node())
                .text(LEFT + 14, NODES + 44, "code", owner.mac())
                .text(LEFT + 14, NODES + 64, "quiet", "speaker down; still serves " + path.ip())
                .box(right, NODES, BOX, HEIGHT, "box")
                .text(right + 14, NODES + 23, "name", next.node())
                .text(right + 14, NODES + 44, "code", next.mac())
                .text(right + 14, NODES + 64, "quiet", "replies to ARP on behalf of " + owner.node())
                .arrow(60, CLIENT, 60, below)
                .text(74, below + 52, "quiet", "existing and new connections")
                .arrow(right + 20, CLIENT, right + 20, below)
                .text(right + 34, below + 34, "code", "who has " + path.ip() + "?")
                .arrow(RIGHT - 20, below, RIGHT - 20, CLIENT)
                .text(right + 34, below + 70, "code", path.ip() + " is at " + owner.mac())
                .box(LEFT, CLIENT, RIGHT - LEFT, 40, "box")
                .text(LEFT + 14, CLIENT + 25, "name", "Client")
                .text(LEFT + 74, CLIENT + 25, "code", path.client())
                .end();
    }
}

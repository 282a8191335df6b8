package dev.metallbj.speaker.netlink.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Builds little-endian rtnetlink messages for tests. */
final class NetlinkFixtures {
    private NetlinkFixtures() {}

    /** Builds a message. The body is padded, but the length field excludes the padding. */
    static byte[] message(int type, int flags, int sequence, String bodyHex) {
        byte[] body = hex(bodyHex);
        int length = 16 + body.length;
        byte[] bytes = new byte[length + 3 & ~3];
        ByteBuffer message = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        message.putInt(length).putShort((short) type).putShort((short) flags);
        message.putInt(sequence).putInt(0).put(body);
        return bytes;
    }

    /** Builds a padded attribute as hexadecimal digits. */
    static String attribute(int type, String valueHex) {
        byte[] value = hex(valueHex);
        byte[] attribute = new byte[4 + value.length + 3 & ~3];
        ByteBuffer.wrap(attribute)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short) (4 + value.length))
                .putShort((short) type)
                .put(value);
        return HexFormat.of().formatHex(attribute);
    }

    /** Concatenates the messages and decodes them. */
    static List<RouteMessage> read(byte[]... messages) {
        List<RouteMessage> read = new ArrayList<>();
        RouteMessageDecoder.read(buffer(messages), read::add);
        return read;
    }

    /** Returns the number of messages that the decoder skips. */
    static int malformed(byte[]... messages) {
        return RouteMessageDecoder.read(buffer(messages), _ -> {});
    }

    static ByteBuffer buffer(byte[]... messages) {
        return ByteBuffer.wrap(bytes(messages)).order(ByteOrder.LITTLE_ENDIAN);
    }

    static byte[] bytes(byte[]... messages) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] message : messages) {
            all.writeBytes(message);
        }
        return all.toByteArray();
    }

    private static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replace(" ", ""));
    }
}

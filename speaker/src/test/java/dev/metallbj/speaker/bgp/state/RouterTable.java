package dev.metallbj.speaker.bgp.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.bgp.wire.Message;
import dev.metallbj.speaker.bgp.wire.MessageType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Applies UPDATEs as a router would, with a decoder that shares no code with the encoder. */
final class RouterTable {
    /**
     * The attribute values of each prefix in hexadecimal, by type code. For MP_REACH_NLRI, the value is the next hop.
     */
    final Map<Cidr, Map<Integer, String>> routes = new HashMap<>();

    final List<Cidr> withdrawn = new ArrayList<>();

    RouterTable readAll(List<Message> messages) {
        messages.stream().filter(one -> one.type() == MessageType.UPDATE).forEach(one -> read(one.bytes()));
        return this;
    }

    RouterTable read(ByteBuffer update) {
        assertEquals(update.remaining(), update.getChar(16));
        update.position(19);
        List<Cidr> gone = prefixes(take(update, update.getChar()), 1);
        ByteBuffer attributes = take(update, update.getChar());
        List<Cidr> reached = prefixes(update, 1);
        Map<Integer, String> values = new HashMap<>();
        while (attributes.hasRemaining()) {
            boolean isLong = (attributes.get() & 0x10) != 0;
            int type = attributes.get();
            ByteBuffer value = take(attributes, isLong ? attributes.getChar() : attributes.get() & 0xff);
            if (type == 14) {
                values.put(
                        type,
                        HexFormat.of()
                                .formatHex(take(value.position(4), value.get(3)).array()));
                reached.addAll(prefixes(value.position(value.position() + 1), value.getShort(0)));
            } else if (type == 15) {
                gone.addAll(prefixes(value.position(3), value.getShort(0)));
            } else {
                values.put(
                        type,
                        HexFormat.of().formatHex(take(value, value.remaining()).array()));
            }
        }
        withdrawn.addAll(gone);
        gone.forEach(routes::remove);
        reached.forEach(prefix -> routes.put(prefix, values));
        return this;
    }

    String attribute(Cidr prefix, int type) {
        return routes.getOrDefault(prefix, Map.of()).getOrDefault(type, "none");
    }

    private static List<Cidr> prefixes(ByteBuffer from, int afi) {
        List<Cidr> all = new ArrayList<>();
        while (from.hasRemaining()) {
            int bits = from.get() & 0xff;
            byte[] address = new byte[afi == 1 ? 4 : 16];
            from.get(address, 0, (bits + 7) / 8);
            all.add(new Cidr(IpAddress.ofBytes(address, 0, address.length), bits));
        }
        return all;
    }

    private static ByteBuffer take(ByteBuffer from, int length) {
        byte[] bytes = new byte[length];
        from.get(bytes);
        return ByteBuffer.wrap(bytes);
    }
}

package dev.metallbj.memberlist.wire;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * One case of memberlist-captures.json or memberlist-messages.json: the bytes, and how hashicorp/memberlist decodes
 * them.
 */
record WireVector(JsonNode json) {
    private static final HexFormat HEX = HexFormat.of();

    boolean isDatagram() {
        return json.get("transport").asText().equals("udp");
    }

    byte[] wire() {
        return HEX.parseHex(json.get("wire").asText());
    }

    boolean isRefused() {
        return json.has("error");
    }

    String error() {
        return json.get("error").asText();
    }

    Encryption encryption() {
        JsonNode key = json.path("key");
        return key.isTextual() ? Encryption.with(GossipKey.of(HEX.parseHex(key.asText()))) : Encryption.OFF;
    }

    /** Returns the messages inside all envelopes, in order. */
    List<Message> messages() {
        List<Message> messages = new ArrayList<>();
        collect(json.get("decoded"), messages);
        return messages;
    }

    /** Returns whether hashicorp/memberlist drops invalid or truncated parts of a compound. */
    boolean hasBadParts() {
        return json.findValue("truncatedParts") != null || json.get("decoded").findValue("error") != null;
    }

    /** Returns whether it uses encryption version 0, which is read but never written. */
    boolean isPadded() {
        return json.get("decoded").findValuesAsText("version").contains("0");
    }

    /** Encodes the decoded form again with this library, envelope by envelope. */
    byte[] encoded() {
        return encode(json.get("decoded"));
    }

    private void collect(JsonNode node, List<Message> messages) {
        if (node.has("inner")) {
            collect(node.get("inner"), messages);
        } else if (node.has("parts")) {
            node.get("parts").forEach(part -> collect(part, messages));
        } else if (!node.has("error")) {
            messages.add(VectorMessages.of(node));
        }
    }

    private byte[] encode(JsonNode node) {
        return switch (node.get("type").asText()) {
            case "encrypted" -> seal(node, new byte[0]);
            case "encrypt" -> {
                byte[] header = HEX.parseHex(node.get("additionalData").asText());
                yield new ByteWriter().bytes(header).bytes(seal(node, header)).toArray();
            }
            case "hasCrc" -> Crc.wrap(encode(node.get("inner")));
            case "compress" -> new Compression().wrap(encode(node.get("inner")));
            case "compound" -> {
                List<byte[]> parts = new ArrayList<>();
                node.get("parts").forEach(part -> parts.add(encode(part)));
                yield Compound.wrap(parts);
            }
            default -> MessageEncoder.encode(VectorMessages.of(node));
        };
    }

    private byte[] seal(JsonNode node, byte[] additionalData) {
        PacketCipher cipher = new PacketCipher(encryption().key().orElseThrow());
        byte[] nonce = HEX.parseHex(node.get("nonce").asText());
        return cipher.seal(KeyChoice.PRIMARY, nonce, additionalData, encode(node.get("inner")));
    }

    @Override
    public String toString() {
        return json.get("id").asText() + " " + json.path("note").asText();
    }
}

package dev.metallbj.runtime.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Fuzzes the parser behind all HTTP ports. */
class RequestParserFuzzTest {

    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 20_000);
    private static final String SYNTAX = "\r\n\t\0 :;%/?-+09fF";
    private static final List<String> SEEDS = List.of(
            "GET /healthz?verbose HTTP/1.0\r\nHost: x\r\nConnection: close\r\n\r\n",
            "POST http://x/a%20b HTTP/1.1\r\nContent-Length: 12\r\nExpect: 100-continue\r\n\r\nhello, worldNEXT",
            "POST /a HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n5;a=b\r\nhello\r\na\r\n0123456789\r\n0\r\nT: v\r\n\r\nNEXT");

    /** The outcome of parsing: status 200 and the request, an error status, or 0 if the input ends too early. */
    private record Result(int status, String head, String body, int unread) {}

    private final Random random = new Random(9112);

    @Test
    void anyInputIsParsedOrRejectedRegardlessOfHowItArrives() throws IOException {
        Set<Integer> statuses = new TreeSet<>();
        for (int i = 0; i < INPUTS; i++) {
            String input = mutate(SEEDS.get(i % SEEDS.size()));
            Result result = parse(input, Integer.MAX_VALUE);
            assertEquals(result, parse(input, 1 + random.nextInt(9)), input);
            statuses.add(result.status());
        }
        assertEquals(Set.of(0, 200, 400, 501, 505), statuses);
    }

    @Test
    void aBodyIsReadExactlyAndAnyTruncationIsNoticed() throws IOException {
        for (int i = 0; i < INPUTS / 10; i++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            String body = new String(bytes, StandardCharsets.ISO_8859_1);
            String request = "POST / HTTP/1.1\r\n"
                    + (random.nextBoolean() ? "Content-Length: " + body.length() + "\r\n\r\n" + body : chunked(body));

            Result result = parse(request + "NEXT", 1 + random.nextInt(300));
            assertEquals(new Result(200, result.head(), body, "NEXT".length()), result, request);
            String truncated = request.substring(0, random.nextInt(request.length()));
            assertEquals(0, parse(truncated, Integer.MAX_VALUE).status(), truncated);
        }
    }

    private String mutate(String seed) {
        StringBuilder text = new StringBuilder(seed);
        for (int edits = 1 + random.nextInt(4); edits > 0; edits--) {
            int at = random.nextInt(text.length());
            char inserted =
                    random.nextBoolean() ? (char) random.nextInt(256) : SYNTAX.charAt(random.nextInt(SYNTAX.length()));
            text.replace(at, at + random.nextInt(3), String.valueOf(inserted).repeat(random.nextInt(3)));
        }
        return text.toString();
    }

    private String chunked(String body) {
        StringBuilder text = new StringBuilder("Transfer-Encoding: chunked\r\n\r\n");
        for (int start = 0; start < body.length(); ) {
            int size = 1 + random.nextInt(body.length() - start);
            text.append(Integer.toHexString(size) + "\r\n" + body.substring(start, start + size) + "\r\n");
            start += size;
        }
        return text.append("0\r\n\r\n").toString();
    }

    /** Passes the input to the parser in pieces, and leaves what it has not consumed in the stream. */
    private static RequestHead readHead(ByteArrayInputStream in, int maxRead) throws IOException {
        RequestHead.Parser parser = new RequestHead.Parser(PortKind.GENERAL);
        while (in.available() > 0) {
            in.mark(0);
            ByteBuffer piece = ByteBuffer.wrap(in.readNBytes(Math.min(maxRead, in.available())));
            Optional<RequestHead> head = parser.parse(piece);
            if (head.isPresent()) {
                in.reset();
                in.skipNBytes(piece.position());
                return head.get();
            }
        }
        throw new EOFException();
    }

    private static Result parse(String input, int maxRead) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(input.getBytes(StandardCharsets.ISO_8859_1)) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                return super.read(target, offset, Math.min(length, maxRead));
            }
        };
        try {
            RequestHead head = readHead(in, maxRead);
            byte[] body = new RequestBody(in, head.length(), () -> {}).readAllBytes();
            String summary = List.of(
                            head.line().method(),
                            head.line().path(),
                            new TreeMap<>(head.headers()),
                            head.keepsConnection(),
                            head.waitsToContinue())
                    .toString();
            return new Result(200, summary, new String(body, StandardCharsets.ISO_8859_1), in.available());
        } catch (InvalidRequestException e) {
            return new Result(e.status(), "", "", 0);
        } catch (EOFException e) {
            return new Result(0, "", "", 0);
        }
    }
}

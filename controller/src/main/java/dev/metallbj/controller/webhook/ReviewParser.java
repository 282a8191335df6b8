package dev.metallbj.controller.webhook;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Limits the JSON tokens of a review that reach the heap. An oversized spec is truncated, because a failure would let
 * the {@code failurePolicy} store it. Any other excess fails the review. Not thread-safe.
 */
final class ReviewParser extends JsonParserDelegate {
    /** The maximum number of tokens in a review. An address takes about 60 bytes of a 24 MiB heap. */
    static final int MAX_TOKENS = 50_000;

    private static final int SPEC_DEPTH = 4;
    private static final Pattern SPEC_PATH = Pattern.compile("/request/(object|oldObject)/(spec/\\w{0,64})");

    private final Map<String, TruncatedSpec> truncated = new HashMap<>();
    private int tokens;

    /** The tokens so far of the current value at the depth of a spec. */
    private int nestedTokens;

    /** The field of the request whose spec is being truncated. */
    private @Nullable String truncating;

    ReviewParser(JsonParser parser) {
        super(parser);
    }

    /** Returns the truncated specs by the field of the request, {@code object} or {@code oldObject}. */
    Map<String, TruncatedSpec> truncated() {
        return Map.copyOf(truncated);
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
        if (++tokens > MAX_TOKENS) {
            throw new StreamConstraintsException("too many tokens");
        }
        if (depth() < SPEC_DEPTH) {
            nestedTokens = 0;
            truncating = null;
        } else if (nestedTokens++ == TruncatedSpec.MAX_TOKENS) {
            Matcher path = SPEC_PATH.matcher(getParsingContext().pathAsPointer().toString());
            if (path.lookingAt()) {
                truncating = path.group(1);
                truncated.put(path.group(1), new TruncatedSpec(path.group(2).replace('/', '.'), 0));
            }
        }
        // A field whose name has been read still gets its value.
        return truncating == null || hasToken(JsonToken.FIELD_NAME) ? delegate.nextToken() : skipToEnd(truncating);
    }

    /** Skips to the end of the current list or object, and returns its closing token. */
    private JsonToken skipToEnd(String requestField) throws IOException {
        int hash = 0;
        for (int depth = depth(); depth() >= depth; ) {
            delegate.nextToken();
            hash = 31 * hash + getText().hashCode();
        }
        int skipped = hash;
        truncated.computeIfPresent(
                requestField, (_, spec) -> new TruncatedSpec(spec.field(), 31 * spec.skippedHash() + skipped));
        return currentToken();
    }

    private int depth() {
        return getParsingContext().getNestingDepth();
    }
}

package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.CommunityValue;
import java.util.List;
import java.util.stream.Stream;

/**
 * The attributes that advertisements set on a route.
 *
 * @param localPref the local preference, which is sent only to iBGP peers
 * @param asPathPrepend the number of additional copies of the local ASN, which are sent only to eBGP peers
 * @param communities sorted and without duplicates
 */
public record PathAttributes(long localPref, int asPathPrepend, List<CommunityValue> communities) {
    /** The value that routers use by default, so that a lower value makes a route less preferred. */
    public static final long DEFAULT_LOCAL_PREF = 100;

    /** The value that MetalLB's native backend sends by default. */
    public static final long NATIVE_METALLB_LOCAL_PREF = 0;

    public PathAttributes {
        communities = communities.stream().distinct().sorted().toList();
    }

    static PathAttributes of(Advertisement advertisement, long defaultLocalPref) {
        return new PathAttributes(
                advertisement.localPref() == 0 ? defaultLocalPref : advertisement.localPref(),
                advertisement.asPathPrepend(),
                advertisement.communities());
    }

    /** Returns these attributes with the lowest preference (RFC 8326 section 4). */
    public PathAttributes depreferred() {
        return new PathAttributes(0, asPathPrepend, with(List.of(CommunityValue.GRACEFUL_SHUTDOWN)));
    }

    PathAttributes merge(PathAttributes other) {
        return new PathAttributes(
                Math.max(localPref, other.localPref),
                Math.max(asPathPrepend, other.asPathPrepend),
                with(other.communities));
    }

    private List<CommunityValue> with(List<CommunityValue> more) {
        return Stream.concat(communities.stream(), more.stream()).toList();
    }
}

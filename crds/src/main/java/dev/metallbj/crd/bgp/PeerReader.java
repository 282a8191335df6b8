package dev.metallbj.crd.bgp;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LeadingZeros;
import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.text.Whitespace;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates a {@link BGPPeer} and converts it to its immutable form. */
final class PeerReader {
    static final int MAX_PORT = 16_384;

    private static final int BGP_PORT = 179;
    private static final int MAX_PASSWORD_BYTES = 80;
    private static final int MAX_DEVICE_BYTES = 15;
    private static final String SECRET_TYPE = "kubernetes.io/basic-auth";
    private static final String SECRET = "spec.passwordSecret.name";

    private final BGPPeer resource;
    private final BGPPeer.Spec spec;
    private final FieldValidator fields;

    PeerReader(BGPPeer resource, FieldValidator fields) {
        this.resource = resource;
        this.spec = resource.getSpec();
        this.fields = fields;
    }

    /** Returns the peer, which is usable only if validation recorded no problem. */
    Peer read(Map<String, BfdProfile> profiles, Map<String, BgpObjects.PasswordSecret> secrets) {
        if (spec.myASN() == null) {
            fields.reject("spec.myASN", "", "is missing; set it to the AS number of the nodes, such as 64512");
        }
        long myAsn = fields.number("spec.myASN", spec.myASN(), 1, FieldValidator.MAX_UINT32, 0);
        if (spec.disableMP() && (spec.dualStackAddressFamily() || !spec.link().isEmpty())) {
            fields.warn(
                    "spec.disableMP",
                    true,
                    "has no effect, because dualStackAddressFamily or interface selects both IP families; remove it");
        }
        return new Peer(
                resource.name(),
                fields.number("spec.localASN", spec.localASN(), 1, FieldValidator.MAX_UINT32, myAsn),
                remoteAsn(myAsn),
                transport(secrets),
                TimersReader.read(spec, fields),
                routerId(),
                fields.selectors(FieldValidator.NODE_SELECTORS, spec.nodeSelectors()),
                resource.profileName().flatMap(name -> profile(name, profiles)),
                spec.enableGracefulRestart(),
                spec.ebgpMultiHop(),
                spec.dualStackAddressFamily(),
                spec.disableMP());
    }

    private Peer.RemoteAsn remoteAsn(long myAsn) {
        boolean given = requireNonNullElse(spec.peerASN(), 0L) != 0;
        String dynamic = spec.dynamicASN();
        if (dynamic.isEmpty()) {
            long asn = fields.number("spec.peerASN", spec.peerASN(), 0, FieldValidator.MAX_UINT32, -1);
            if (!given) {
                fields.reject(
                        "spec.peerASN", "", "is missing or 0; set it to the router's AS number, or set dynamicASN");
            } else if (asn == myAsn && spec.ebgpMultiHop()) {
                fields.reject("spec.ebgpMultiHop", true, "applies only to eBGP, but peerASN equals myASN; remove it");
            }
            return new Peer.RemoteAsn.Exactly(asn);
        }
        if (given) {
            fields.reject("spec.dynamicASN", dynamic, "is set together with peerASN; remove one");
        } else if (!dynamic.equals("internal") && !dynamic.equals("external")) {
            fields.reject("spec.dynamicASN", dynamic, "must be internal or external");
        }
        return dynamic.equals("internal") ? Peer.RemoteAsn.Dynamic.INTERNAL : Peer.RemoteAsn.Dynamic.EXTERNAL;
    }

    private Peer.Transport transport(Map<String, BgpObjects.PasswordSecret> secrets) {
        Optional<IpAddress> address = address("spec.peerAddress", spec.peerAddress());
        String link = device("spec.interface", spec.link());
        if (spec.peerAddress().isEmpty() && link.isEmpty()) {
            fields.reject(
                    "spec.peerAddress",
                    "",
                    "is missing; set it to the router's address, or set interface for an unnumbered session");
        } else if (!spec.peerAddress().isEmpty() && !link.isEmpty()) {
            fields.reject("spec.interface", link, "is set together with peerAddress; remove one");
        }
        Optional<IpAddress> source = address("spec.sourceAddress", spec.sourceAddress());
        if (source.isPresent()
                && address.isPresent()
                && source.get().isV4() != address.get().isV4()) {
            fields.warn(
                    "spec.sourceAddress",
                    spec.sourceAddress(),
                    "is not in the same IP family as peerAddress, so the speaker cannot connect from it; correct or remove it");
        }
        int port = (int) fields.number("spec.peerPort", spec.peerPort(), 0, MAX_PORT, 0);
        return new Peer.Transport(address, link, port == 0 ? BGP_PORT : port, source, vrf(), password(secrets));
    }

    /** FRR calls the default VRF {@code default}, a name that Linux allows for no device. */
    private String vrf() {
        String name = device("spec.vrf", spec.vrf());
        return name.equals("default") ? "" : name;
    }

    private Optional<IpAddress> routerId() {
        Optional<IpAddress> given = address("spec.routerID", spec.routerID());
        Optional<IpAddress> usable = given.filter(id -> id.isV4() && id.v4Bits() != 0);
        if (given.isPresent() && usable.isEmpty()) {
            fields.warn(
                    "spec.routerID",
                    spec.routerID(),
                    "is ignored; use an IPv4 address other than 0.0.0.0, or remove the field");
        }
        return usable;
    }

    private Optional<IpAddress> address(String field, String text) {
        Optional<IpAddress> address = IpAddress.tryParse(Whitespace.trim(text));
        if (address.isEmpty() && !text.isEmpty()) {
            fields.reject(
                    field,
                    text,
                    LeadingZeros.explain(Whitespace.trim(text))
                            .orElse("is not an IP address; use an address such as 192.0.2.1, without a prefix length,"
                                    + " port or zone"));
        }
        return address;
    }

    private String device(String field, String text) {
        String name = Whitespace.trim(text);
        if (bytes(name) > MAX_DEVICE_BYTES || name.chars().anyMatch(c -> c <= ' ' || c == '/')) {
            fields.reject(
                    field,
                    text,
                    "is not a valid network device name; it must be at most 15 bytes, without whitespace"
                            + " or slashes");
        }
        return name;
    }

    private String password(Map<String, BgpObjects.PasswordSecret> secrets) {
        Optional<String> secret = resource.secretName();
        if (spec.password().isEmpty()) {
            return secret.map(name -> passwordIn(name, secrets.get(name))).orElse("");
        }
        secret.ifPresent(name -> fields.reject(SECRET, name, "is set together with password; remove one"));
        String password = withoutTrailingLineBreaks(spec.password());
        if (bytes(password) > MAX_PASSWORD_BYTES) {
            fields.reject("spec.password", "", "is too long; TCP MD5 allows at most 80 bytes");
        }
        return password;
    }

    private String passwordIn(String name, BgpObjects.@Nullable PasswordSecret secret) {
        if (secret == null) {
            fields.unresolved(
                    SECRET,
                    name,
                    "is not a Secret in this namespace; create it with type " + SECRET_TYPE + " and the key password");
        } else if (!secret.type().equals(SECRET_TYPE)) {
            fields.unresolved(
                    SECRET, name, "is a Secret of type " + secret.type() + "; recreate it with type " + SECRET_TYPE);
        } else if (secret.password().isEmpty()) {
            fields.unresolved(SECRET, name, "is a Secret without the key password; add it");
        } else if (bytes(withoutTrailingLineBreaks(secret.password().get())) > MAX_PASSWORD_BYTES) {
            fields.unresolved(SECRET, name, "contains a password that is too long; TCP MD5 allows at most 80 bytes");
        } else {
            return withoutTrailingLineBreaks(secret.password().get());
        }
        return "";
    }

    /** Files, {@code echo} and YAML block scalars add a line break, which a router's password cannot contain. */
    private static String withoutTrailingLineBreaks(String password) {
        int end = password.length();
        while (end > 0 && (password.charAt(end - 1) == '\n' || password.charAt(end - 1) == '\r')) {
            end--;
        }
        return password.substring(0, end);
    }

    private Optional<BfdProfile> profile(String name, Map<String, BfdProfile> profiles) {
        if (!profiles.containsKey(name)) {
            fields.unresolved(
                    "spec.bfdProfile", name, "is not a valid BFDProfile in this namespace; create or correct it");
        }
        return Optional.ofNullable(profiles.get(name));
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}

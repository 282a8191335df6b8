package dev.metallbj.controller.service.request;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LeadingZeros;
import dev.metallbj.text.NonAsciiCharacter;
import dev.metallbj.text.Truncation;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The IPs that a Service requests with {@code loadBalancerIPs} or {@code spec.loadBalancerIP} (behaviour 3.1). */
public sealed interface RequestedAddresses {
    /** The Service requests no particular IP. */
    record None() implements RequestedAddresses {}

    /** The Service requests exactly these IPs, one for each family, in the order of the request. */
    record Specific(List<IpAddress> addresses) implements RequestedAddresses {}

    /** The request is invalid. */
    record Invalid(String problem) implements RequestedAddresses {}

    static RequestedAddresses of(ServiceView service) {
        String list = service.annotations().loadBalancerIps();
        String single = service.loadBalancerIp();
        if (!list.isEmpty() && !single.isEmpty()) {
            return new Invalid("service can not have both metallb.io/loadBalancerIPs and svc.Spec.LoadBalancerIP: "
                    + "remove spec.loadBalancerIP, which is deprecated");
        }
        if (!single.isEmpty()) {
            String entry = Whitespace.trim(single);
            Optional<IpAddress> address = IpAddress.tryParse(entry);
            return address.isPresent()
                    ? new Specific(List.of(address.get()))
                    : new Invalid(
                            "invalid spec.loadBalancerIP " + Truncation.quote(single) + ": " + describeProblem(entry));
        }
        return list.isEmpty() ? new None() : parse(list);
    }

    private static RequestedAddresses parse(String list) {
        List<String> texts = new ArrayList<>();
        int start = 0;
        while (start <= list.length()) {
            int comma = list.indexOf(',', start);
            int end = comma < 0 ? list.length() : comma;
            String entry = Whitespace.trim(list.substring(start, end));
            Optional<IpAddress> address = IpAddress.tryParse(entry);
            if (address.isEmpty()) {
                return new Invalid("invalid metallb.io/loadBalancerIPs: " + Truncation.quote(list) + ": "
                        + describeProblem(entry));
            }
            texts.add(address.get().toString());
            start = end + 1;
        }
        return switch (ParsedAddresses.of(texts)) {
            case ParsedAddresses.Parsed good -> new Specific(good.addresses());
            case ParsedAddresses.Malformed bad -> new Invalid(bad.problem() + ": at most one address of each family");
        };
    }

    /** Describes why a string is not an IP, and what is expected. */
    private static String describeProblem(String text) {
        if (text.isEmpty()) {
            return "an address is missing; specify one address, or two separated by a comma";
        }
        String quoted = Truncation.quote(text);
        Optional<IpAddress> intended = IpAddress.tryParse(NonAsciiCharacter.replaceAll(text));
        Optional<NonAsciiCharacter> foreign = NonAsciiCharacter.findFirst(text);
        if (intended.isPresent() && foreign.isPresent()) {
            return quoted + " has " + foreign.get() + "; use " + intended.get();
        }
        if (text.indexOf('/') >= 0) {
            return quoted + " has a prefix length; specify a single address";
        }
        if (text.indexOf('%') >= 0) {
            return quoted + " has a zone; remove the zone";
        }
        if (text.chars().anyMatch(Whitespace::isSpace)) {
            return quoted + " contains spaces; separate addresses with a comma";
        }
        return quoted + " " + LeadingZeros.explain(text).orElse("is not an IPv4 or IPv6 address");
    }
}

package dev.metallbj.lab.demo;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.ResolutionReply;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Connects to Services from the client, using only their IPs, and checks that the observations are consistent. */
final class ServiceChecker {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Lab lab;
    private final ClientHost client;

    ServiceChecker(Lab lab) {
        this.lab = lab;
        this.client = lab.client();
    }

    /** Resolves the IP with ARP, connects with TCP, and checks the client's neighbor table. */
    ConnectionResult visit(ConnectionResult.Target target) {
        ResolutionReply answer = awaitSingleReply(target.ip());
        LabNode node = lab.nodeWithMac(answer.mac())
                .orElseThrow(() -> new StepFailedException("the MAC of a node for " + target.ip(), answer.toString()));
        SegmentPort port = node.host().portWithMac(answer.mac().toString()).orElseThrow();
        awaitAnswerFrom(node, target);
        Optional<MacAddress> neighbour = client.neighbor(target.ip());
        Check.equal("the client's neighbor entry for " + target.ip(), Optional.of(answer.mac()), neighbour);
        return new ConnectionResult(target, node, port, answer.mac(), answer.latency());
    }

    /** Like {@link #visit}, for a UDP Service: resolves the IP with ARP and sends a datagram. */
    ConnectionResult visitUdp(ConnectionResult.Target target) {
        ResolutionReply answer = awaitSingleReply(target.ip());
        LabNode node = lab.nodeWithMac(answer.mac())
                .orElseThrow(() -> new StepFailedException("the MAC of a node for " + target.ip(), answer.toString()));
        SegmentPort port = node.host().portWithMac(answer.mac().toString()).orElseThrow();
        Check.await(
                TIMEOUT,
                target + " responds from " + node.name(),
                () -> client.udp(target.ip(), target.port(), "hello"),
                Optional.of(node.name() + " hello")::equals);
        return new ConnectionResult(target, node, port, answer.mac(), answer.latency());
    }

    /** Waits until exactly one node replies to ARP for the IP. */
    private ResolutionReply awaitSingleReply(String ip) {
        return Check.await(
                        TIMEOUT,
                        "exactly one ARP reply to \"who has " + ip + "?\"",
                        () -> client.arp(ip),
                        answers -> answers.size() == 1)
                .getFirst();
    }

    /** Checks that no node replies to ARP for the IP. */
    void expectSilence(String ip) {
        List<ResolutionReply> answers = client.arp(ip);
        Check.that(answers.isEmpty(), "no ARP reply to \"who has " + ip + "?\"", answers);
    }

    /** Waits until the node serves TCP connections to the Service. */
    void awaitAnswerFrom(LabNode node, ConnectionResult.Target target) {
        Check.await(TIMEOUT, target + " responds from " + node.name(), () -> answer(target), node.name()::equals);
    }

    /** Returns the name of the node that serves a TCP connection, or the error. */
    String answer(ConnectionResult.Target target) {
        try {
            return client.http(target.ip(), target.port()).body();
        } catch (IOException e) {
            return "no response: " + e.getMessage();
        }
    }
}

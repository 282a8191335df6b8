package dev.metallbj.lab.demo;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ClaimForm;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.Set;

/** Shows split-brain protection when gossip wrongly declares a node dead, and the detection of an IP conflict. */
final class SplitBrainAct implements Act {
    private static final Duration BLOCKED_TIME = Duration.ofSeconds(6);

    private final StepRunner runner;

    SplitBrainAct(StepRunner runner) {
        this.runner = runner;
    }

    @Override
    public String title() {
        return "ACT 4  Split-brain protection and IP conflict detection";
    }

    @Override
    public Lab.Builder cluster() {
        return Lab.builder().nodes(3).namespace(DnsServer.OPERATOR);
    }

    @Override
    public void play(DemoCluster demo) {
        try (ServiceProbe probe = DnsServer.start(runner, demo)) {
            cutGossip(demo, probe);
            unplugNode(demo, probe);
            claim(demo, probe);
        }
    }

    private void cutGossip(DemoCluster demo, ServiceProbe probe) {
        LabNode home = probe.home();
        runner.step("Block gossip to and from " + home.name() + " with a firewall rule", () -> {
            runner.print("nft: dropping UDP and TCP port " + GossipSetup.PORT + " between " + home.name()
                    + " and the other nodes");
            long begin = System.nanoTime();
            demo.lab().segment().blockBetweenNodes(home.host(), GossipSetup.PORT);
            demo.showEvent(probe.namespace(), probe.target().name(), "SplitBrainAvoided");
            Await.pause(BLOCKED_TIME);
            ServiceProbe.Reports seen = probe.since(begin);
            ResolutionReport arpReport = seen.arp();
            Check.equal("the number of lost datagrams", 0, seen.datagrams().lost());
            Check.equal("the set of MACs that reply to ARP", Set.of(mac(home)), arpReport.replyMacs());
            return "gossip declared " + home.name() + " dead, but it still replies and keeps the IP; "
                    + arpReport.sent() + " ARP requests, no duplicate replies; "
                    + seen.datagrams().sent() + " datagrams, none lost";
        });
    }

    private void unplugNode(DemoCluster demo, ServiceProbe probe) {
        LabNode home = probe.home();
        NetworkSegment segment = demo.lab().segment();
        runner.step("Also unplug " + home.name() + " from the network", () -> {
            home.host().unplug();
            LabNode other = probe.awaitResponsesFromOther(demo, home);
            segment.heal();
            home.host().plugIn();
            demo.showHome(probe.namespace(), probe.target().name(), home);
            probe.bringHome(demo);
            return other.name() + " took over; after reconnecting, " + home.name() + " got the IP back on request";
        });
    }

    private void claim(DemoCluster demo, ServiceProbe probe) {
        runner.step("Another host on the segment claims " + probe.target().ip(), () -> {
            ClientHost otherHost = demo.lab().addClient("other-host", 1);
            otherHost.host().namespace().ip("addr", "add", probe.target().ip() + "/32", "dev", "eth0");
            runner.print("sending a gratuitous ARP reply from " + otherHost.mac());
            otherHost.inject(ClaimForm.GRATUITOUS_REPLY.frame(
                    otherHost.mac(), IpAddress.parse(probe.target().ip()), mac(probe.home())));
            String note = demo.showEvent(probe.namespace(), probe.target().name(), "AddressConflict")
                    .getNote();
            Check.that(note.contains(otherHost.mac().toString()), "an Event that contains " + otherHost.mac(), note);
            probe.awaitResponsesFrom(probe.home());
            otherHost.host().unplug();
            return probe.target().ip() + " stays on " + probe.home().name()
                    + ", and the Event reports the other host's MAC";
        });
    }

    private static MacAddress mac(LabNode node) {
        return MacAddress.parse(node.host().addresses().mac());
    }
}

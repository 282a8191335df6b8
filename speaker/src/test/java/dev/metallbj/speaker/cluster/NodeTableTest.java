package dev.metallbj.speaker.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Node;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NodeTableTest {
    private final AtomicInteger changes = new AtomicInteger();
    private final NodeTable table = new NodeTable("node-1", changes::incrementAndGet);

    @Test
    void aHeartbeatIsNotAChange() throws JsonProcessingException {
        accept(Change.Kind.ADDED, "'lastHeartbeatTime': 'one', 'status': 'False'");
        accept(Change.Kind.UPDATED, "'lastHeartbeatTime': 'two', 'status': 'False'");
        assertEquals(1, changes.get());
    }

    @Test
    void networkStateAndDeletionAreChanges() throws JsonProcessingException {
        accept(Change.Kind.ADDED, "'status': 'Unknown'");
        assertTrue(table.all().stream().noneMatch(node -> node.networkUnavailable()));
        accept(Change.Kind.UPDATED, "'status': 'True'");
        assertTrue(table.all().stream().allMatch(node -> node.networkUnavailable()));
        accept(Change.Kind.DELETED, "'status': 'True'");
        assertEquals(3, changes.get());
        assertTrue(table.all().isEmpty());
    }

    @Test
    void hasBeenReadyStaysTrue() throws JsonProcessingException {
        acceptNode("node-1", "'conditions': [{'type': 'Ready', 'status': 'False'}]");
        acceptNode("node-2", "'conditions': [{'type': 'Ready', 'status': 'True'}]");
        assertFalse(table.hasBeenReady());
        changes.set(0);
        acceptNode("node-1", "'conditions': [{'type': 'Ready', 'status': 'True'}]");
        assertTrue(table.hasBeenReady());
        assertEquals(1, changes.get(), "the announcer is notified");
        acceptNode("node-1", "'conditions': [{'type': 'Ready', 'status': 'Unknown'}]");
        assertTrue(table.hasBeenReady());
        assertEquals(2, changes.get(), "NotReady ends a stand-in");
    }

    @Test
    void aNodesOwnAddressesAreTheFirstInternalOfEachFamily() throws JsonProcessingException {
        acceptNode(
                "node-1",
                "'addresses': [{'type': 'ExternalIP', 'address': '203.0.113.9'},"
                        + " {'type': 'InternalIP', 'address': '198.51.100.11'},"
                        + " {'type': 'InternalIP', 'address': '2001:db8:51::11'},"
                        + " {'type': 'InternalIP', 'address': '192.0.2.10'}, {'type': 'Hostname', 'address': 'node-1'}]");
        assertEquals(
                List.of(IpAddress.parse("198.51.100.11"), IpAddress.parse("2001:db8:51::11")),
                table.all().iterator().next().addresses());
    }

    private void acceptNode(String name, String status) throws JsonProcessingException {
        String json = "{'metadata': {'name': '" + name + "'}, 'spec': {}, 'status': {" + status + "}}";
        table.accept(new Change<>(
                Change.Kind.UPDATED, name, new ObjectMapper().readValue(json.replace('\'', '"'), Node.class)));
    }

    private void accept(Change.Kind kind, String condition) throws JsonProcessingException {
        String json = "{'metadata': {'name': 'node-1', 'labels': {'zone': 'a'}}, 'spec': {},"
                + " 'status': {'conditions': [{'type': 'NetworkUnavailable', " + condition + "}]}}";
        table.accept(new Change<>(kind, "node-1", new ObjectMapper().readValue(json.replace('\'', '"'), Node.class)));
    }
}

package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Message;

/** One TCP connection, which carries one message in each direction. Used by the gossip thread. */
class Stream {
    /** The purpose of a stream. */
    sealed interface Task {
        /** Serves a peer's request. */
        record Serve() implements Task {}

        /** Pings a member. */
        record TcpPing(Message.Ping ping) implements Task {}

        /** Checks whether a member's kernel accepts or refuses a connection. */
        record KernelCheck(String node) implements Task {}

        /** Performs a push/pull sync. */
        record PushPullSync(boolean join) implements Task {}
    }

    /** The remote end of the connection. */
    final Endpoint peer;

    final Task task;
    final long startedAt;
    long deadline;
    /** The deadline that applies once the stream is connected. */
    long answerBy;

    boolean connected;
    /** When the peer was last active on this stream. */
    long activeAt;

    Stream(Endpoint peer, Task task, long startedAt, long deadline) {
        this.peer = peer;
        this.task = task;
        this.startedAt = startedAt;
        this.activeAt = startedAt;
        this.deadline = deadline;
    }

    boolean isInbound() {
        return task instanceof Task.Serve;
    }
}

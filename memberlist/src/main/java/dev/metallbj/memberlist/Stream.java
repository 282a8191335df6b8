package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import dev.metallbj.memberlist.wire.Message;

/** One TCP connection, for one message each way. For the gossip thread. */
class Stream {
    /** What it is for. */
    sealed interface Task {
        /** Another node has connected and says what it wants. */
        record Serve() implements Task {}

        /** Ask whether a member lives. */
        record AskAlive(Message.Ping ping) implements Task {}

        /** Exchange everything. */
        record Exchange(boolean join) implements Task {}
    }

    /** Where this node has connected to, or where the other one has connected from. */
    final Endpoint peer;

    final Task task;
    final long startedAt;
    long deadline;
    /** The deadline from the moment on when it is connected. */
    long answerBy;

    boolean connected;
    /** When something last came from the other side. */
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

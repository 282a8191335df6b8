package dev.metallbj.controller.page;

import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.answer.Answer;
import dev.metallbj.controller.answer.Answers;
import dev.metallbj.controller.answer.WrongQuestion;
import dev.metallbj.controller.overview.watch.LiveCluster;
import dev.metallbj.controller.overview.watch.Moment;
import dev.metallbj.controller.overview.watch.Wanted;
import java.util.Map;

/** The paths that answer a question, each with its parameters. */
final class Questions {
    private static final String SERVICE = "shop/web";
    private static final String NODE = "worker-1";

    /** Reads what a question needs, and answers it. */
    interface Question {
        /** The answer, on the thread of the caller. */
        Answer answer(Query query) throws WrongQuestion, InterruptedException;
    }

    private final LiveCluster cluster;

    /** By path. */
    final Map<String, Question> all = Map.ofEntries(
            Map.entry("/status", _ -> now(Wanted.overview()).status()),
            Map.entry("/doctor", _ -> now(Wanted.overview()).doctor()),
            Map.entry("/history", _ -> now(Wanted.nothing()).history()),
            Map.entry("/who", query -> now(Wanted.nothing()).who(address(query))),
            Map.entry("/why", this::why),
            Map.entry("/story", this::story),
            Map.entry("/what-if", this::whatIf),
            Map.entry("/move", this::move));

    Questions(LiveCluster cluster) {
        this.cluster = cluster;
    }

    private Answers now(Wanted wanted) throws InterruptedException {
        Moment moment = cluster.now(wanted);
        return new Answers(moment.seen(), moment.findings());
    }

    private Answer why(Query query) throws WrongQuestion, InterruptedException {
        ServiceKey service = service(query);
        return now(Wanted.about(service)).why(service);
    }

    private Answer whatIf(Query query) throws WrongQuestion, InterruptedException {
        String node = query.need("node", NODE);
        return now(Wanted.announcedBy(node)).whatIf(node);
    }

    private Answer move(Query query) throws WrongQuestion, InterruptedException {
        ServiceKey service = service(query);
        String node = query.need("node", NODE);
        return now(Wanted.about(service)).move(service, node);
    }

    private Answer story(Query query) throws WrongQuestion, InterruptedException {
        if (query.has("node")) {
            return now(Wanted.overview()).node(query.get("node"));
        }
        if (query.has("address")) {
            return now(Wanted.overview()).address(address(query));
        }
        return why(query);
    }

    private static IpAddress address(Query query) throws WrongQuestion {
        String text = query.need("address", "192.0.2.1");
        return IpAddress.tryParse(text)
                .orElseThrow(() -> WrongQuestion.malformed(
                        "address \"" + text + "\" is no IP address: write it as 192.0.2.1 or 2001:db8::1"));
    }

    private static ServiceKey service(Query query) throws WrongQuestion {
        String text = query.need("service", SERVICE);
        int slash = text.indexOf('/');
        if (slash < 0) {
            return new ServiceKey(query.has("namespace") ? query.get("namespace") : "default", text);
        }
        return new ServiceKey(text.substring(0, slash), text.substring(slash + 1));
    }
}

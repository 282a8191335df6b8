package dev.metallbj.speaker.membership.agent;

import dev.metallbj.runtime.report.NodeReport;
import java.util.List;

/** Reports gossip problems to users as Events on the speaker's Pod. Called on the gossip thread; must not block. */
@FunctionalInterface
public interface GossipProblemListener {
    /**
     * Reports a problem that has already been logged and counted. Called at most once in ten minutes per problem.
     *
     * @param message names the object, the field, the value and the expected value
     */
    void report(GossipProblem problem, String message);

    /** Called with all current gossip problems whenever they change. */
    default void onProblemsChanged(List<NodeReport.Problem> problems) {}
}

package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.bootstrap.migration.LeftoverPool;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import dev.metallbj.controller.bootstrap.migration.MigrationState.Permissions;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Polled;
import java.util.Set;

/** Checks what is left of MetalLB: its speakers, their RBAC permissions, and pools of the kind AddressPool. */
final class MigrationChecks {
    private MigrationChecks() {}

    static void run(CheckContext context) {
        Polled polled = context.snapshot.onDemand().polled();
        reportProgress(context);
        checkPermissions(context, polled);
        for (LeftoverPool leftover : polled.migration().pools()) {
            ObjectName pool = new ObjectName("AddressPool", leftover.name());
            String delete = "delete it: " + context.kubectl(SuggestedCommand.DELETE_ADDRESS_POOL, pool.name());
            context.add(Cause.error(ProblemCode.ADDRESS_POOL, pool, leftover.message())
                    .withLevel(leftover.isInUse() ? Level.ERROR : Level.WARNING)
                    .fix(leftover.isInUse() ? LeftoverPool.FIX : "no Service depends on it, so " + delete));
        }
    }

    private static void reportProgress(CheckContext context) {
        Set<String> remaining = context.metalLbNodes;
        if (!remaining.isEmpty()) {
            int total = context.snapshot.speakers().size();
            String text = "The migration from MetalLB has replaced " + (total - remaining.size()) + " of "
                    + Phrases.count(total, "speaker") + ". MetalLB still runs on " + Phrases.and(remaining);
            context.add(Cause.note(ProblemCode.MIGRATION, ObjectName.CLUSTER, text)
                    .fix("wait for the rollout. If you have paused it, replace the remaining speakers one node at a "
                            + "time, as in the migration guide"));
        }
    }

    private static void checkPermissions(CheckContext context, Polled polled) {
        MigrationState state = polled.migration();
        if (state.permissions() == Permissions.OF_METALLB && state.pods().isEmpty()) {
            String text = "No MetalLB Pod remains, so the service accounts no longer need MetalLB's RBAC permissions";
            context.add(Cause.note(ProblemCode.METALLB_PERMISSIONS, ObjectName.CLUSTER, text)
                    .fix("remove them, as in the last step of the migration guide. With Helm, repeat the upgrade"));
        }
        // The Pods of a separate DaemonSet have their own service account.
        boolean sharesAccount = polled.daemonSet().stream()
                .anyMatch(own ->
                        state.pods().stream().anyMatch(pod -> pod.owners().contains(own.name())));
        if (state.permissions() == Permissions.OWN && sharesAccount) {
            String text = "MetalLB speakers remain, but MetalLB's RBAC permissions have been removed. "
                    + "A MetalLB speaker that restarts will not announce its IPs";
            context.add(Cause.warning(ProblemCode.METALLB_PERMISSIONS, ObjectName.CLUSTER, text)
                    .fix("finish the rollout, set the chart value migration.enabled to true, or run "
                            + SuggestedCommand.APPLY_MIGRATION_ROLES.format()
                            + " in a clone of the repository if you use deploy/native"));
        }
    }
}

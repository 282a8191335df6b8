package dev.metallbj.controller.leader.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A simulated controller process with its own clock. It can be paused, stopped and restarted. */
final class SimulatedReplica {

    private final SimulatedApiServer world;
    private final long offset;
    private final double rate;
    private String identity;
    private LeaseMachine machine;
    private boolean running = true;
    // Responses to a previous process must be ignored.
    private int life;
    private int runOnce;
    private int request;
    private boolean paused;
    private final List<Runnable> deferred = new ArrayList<>();
    private String renewal = "";

    SimulatedReplica(SimulatedApiServer world, String identity) {
        this.world = world;
        this.identity = identity;
        this.offset = world.random.nextLong();
        this.rate = 1 + (world.random.nextDouble() - 0.5) / 1000;
        this.machine = new LeaseMachine(identity, SimulatedApiServer.SETTINGS, clock());
        world.replicas.add(this);
        world.after(0, this::runOnce);
    }

    String identity() {
        return identity;
    }

    boolean isRunning() {
        return running;
    }

    /** Returns whether a write may start now. A paused process counts, because it can resume at any moment. */
    boolean mayWrite() {
        return running
                && machine.leads()
                && clock() - machine.renewed()
                        < SimulatedApiServer.SETTINGS.renewDeadline().toNanos();
    }

    /** Returns the simulation time at which the last write permit expires. */
    long licenceEnd() {
        long left =
                machine.renewed() + SimulatedApiServer.SETTINGS.renewDeadline().toNanos() - clock();
        return world.now() + (long) (left / rate);
    }

    /** Simulates SIGSTOP. Messages that arrive during the pause are handled afterwards, in any order. */
    void pause(long nanos) {
        if (paused) {
            return;
        }
        paused = true;
        world.after(nanos, () -> {
            paused = false;
            List<Runnable> missed = new ArrayList<>(deferred);
            deferred.clear();
            Collections.shuffle(missed, world.random);
            missed.forEach(Runnable::run);
        });
    }

    /** Simulates SIGKILL. */
    void crash() {
        running = false;
        life++;
    }

    /** Starts a new process. Reusing the identity simulates a container restart within the same Pod. */
    void restart(String name) {
        life++;
        running = true;
        identity = name;
        machine = new LeaseMachine(identity, SimulatedApiServer.SETTINGS, clock());
        runOnce();
    }

    /** Simulates SIGTERM: steps down and then releases the Lease. */
    void stop() {
        machine.stepDown();
        Optional<ObservedLease> ours = machine.ours();
        crash();
        ours.ifPresent(seen ->
                world.send(() -> world.write(Optional.of(seen), seen.record().released(timeText()), response -> {})));
    }

    void watched(String version, Optional<ObservedLease> state) {
        runInProcess(() -> {
            state.ifPresentOrElse(seen -> machine.noticed(seen, clock()), () -> machine.vanished(version, clock()));
            runOnce();
        });
    }

    private void runOnce() {
        int current = ++runOnce;
        switch (machine.next(clock())) {
            case Step.Read _ -> {
                Consumer<Optional<ObservedLease>> response = awaited(seen -> machine.read(seen, clock()));
                world.send(() -> world.read(response));
            }
            case Step.Write write -> {
                renewal = timeText();
                LeaseRecord record = LeaseRecord.taken(
                        write.before().map(ObservedLease::record), identity, SimulatedApiServer.SETTINGS, renewal);
                Consumer<Optional<ObservedLease>> response = awaited(result -> result.ifPresentOrElse(
                        seen -> machine.written(seen, clock()), () -> machine.conflict(clock())));
                world.send(() -> world.write(write.before(), record, response));
            }
            case Step.Wait wait -> {
                if (wait.nanos() < Long.MAX_VALUE / 4) {
                    int born = life;
                    long late = (long) (world.random.nextDouble() * 20 * SimulatedApiServer.MILLIS);
                    world.after((long) (wait.nanos() / rate) + late, () -> {
                        if (born == life) {
                            runInProcess(() -> {
                                if (current == runOnce) {
                                    runOnce();
                                }
                            });
                        }
                    });
                }
            }
        }
    }

    /** A response that is handled at most once, and not after the request's timeout. */
    private <T> Consumer<T> awaited(Consumer<T> taken) {
        int number = ++request;
        int born = life;
        world.after(SimulatedApiServer.SETTINGS.requestLimit().toNanos(), () -> {
            if (born == life) {
                runInProcess(() -> {
                    if (number == request) {
                        request++;
                        machine.failed(clock());
                        runOnce();
                    }
                });
            }
        });
        return response -> {
            if (born == life) {
                runInProcess(() -> {
                    if (number == request) {
                        request++;
                        taken.accept(response);
                        runOnce();
                    }
                });
            }
        };
    }

    private void runInProcess(Runnable what) {
        int born = life;
        if (paused) {
            deferred.add(() -> {
                if (running && born == life) {
                    what.run();
                }
            });
        } else if (running) {
            what.run();
        }
    }

    private String timeText() {
        return identity + "@" + world.now();
    }

    /** Reads this replica's monotonic clock. */
    private long clock() {
        return offset + (long) (world.now() * rate);
    }
}

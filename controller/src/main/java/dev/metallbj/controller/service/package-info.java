/**
 * Assigns IPs to Services. {@code AssignmentLoop.reconcile} shows the whole flow for one Service: {@code request} reads
 * it, {@code plan} allocates, {@code state} chooses the home node, {@code write} updates the status, and {@code report}
 * emits Events and logs.
 *
 * <p>This package connects those steps to JOSDK and to leader election. It runs on the reconciler thread.
 */
@NullMarked
package dev.metallbj.controller.service;

import org.jspecify.annotations.NullMarked;

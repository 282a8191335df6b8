/**
 * Admission: whether a pool, an advertisement or an object of BGP may be stored, and what to warn of.
 *
 * <p>Owns: reading and answering {@code AdmissionReview}s, and the decisions in them. Decisions are pure ({@code PoolValidator},
 * {@code AdvertisementValidator}, {@code BgpValidator}, {@code PoolChangeImpact}); the edges are {@code ReviewHandler} (HTTP, on the port's thread) and {@code ApiStoredObjects}
 * (lists, with a time limit). Holds no state, so any replica answers, leader or not. Must not know: TLS, certificates, which
 * port it is. Source: behaviour 1; Kubernetes documentation, "Dynamic Admission Control"; {@code admission.k8s.io/v1}.
 */
@NullMarked
package dev.metallbj.controller.webhook;

import org.jspecify.annotations.NullMarked;

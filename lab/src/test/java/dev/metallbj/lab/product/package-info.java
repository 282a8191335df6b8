/** Tests the controller and speakers together on a real network, against what users' manifests specify. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.product;

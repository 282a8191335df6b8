/** Models of what the speakers do: node liveness, the layer 2 election, and BGP routes. Pure; one thread each. */
@NullMarked
package dev.metallbj.controller.diagnosis.model;

import org.jspecify.annotations.NullMarked;

package dev.metallbj.speaker.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;

/** A BGPPeer with only its name, which is enough to detect that one exists. */
@Group(MetallbResource.GROUP)
@Version("v1beta2")
@Kind("BGPPeer")
@Plural("bgppeers")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
public final class BgpPeerName extends BriefObject implements Namespaced {}

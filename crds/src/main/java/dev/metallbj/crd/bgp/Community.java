package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.metallbj.crd.MetallbResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;

/** The Community custom resource, which defines names for BGP communities. */
@JsonClassDescription("Defines names for BGP communities, for use in BGPAdvertisements.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("communities")
@Singular("community")
public final class Community extends BgpResource<Community.Spec> {
    public Community() {
        super(Spec.class);
    }

    @JsonPropertyDescription("The community names to define.")
    public Spec getSpec() {
        return spec();
    }

    /** The unvalidated spec. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Spec(
            @JsonPropertyDescription("The named communities. Each name must be unique in the namespace.")
            List<Alias> communities) {}

    /** A named community. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Alias(
            @JsonPropertyDescription("The name by which BGPAdvertisements refer to the community.")
            String name,

            @JsonPropertyDescription(
                    "A standard community of two 16-bit numbers, such as 64512:100, or a large community"
                            + " of three 32-bit numbers, such as large:64512:1:2.")
            String value) {}
}

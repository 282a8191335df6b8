package dev.metallbj.crd.bgp;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.crd.MetallbResource;
import dev.metallbj.crd.ServiceL2Status;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Written by a speaker: the peers that its node announces a Service to. */
@JsonClassDescription("Reports the routers to which one node announces a Service. Written by the speaker on that node.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("servicebgpstatuses")
@Singular("servicebgpstatus")
@AdditionalPrinterColumn(name = "Node", jsonPath = ".status.node")
@AdditionalPrinterColumn(name = "Service Name", jsonPath = ".status.serviceName")
@AdditionalPrinterColumn(name = "Service Namespace", jsonPath = ".status.serviceNamespace")
public final class ServiceBGPStatus extends MetallbResource {
    /** Label with the node's name. */
    public static final String NODE_LABEL = ServiceL2Status.NODE_LABEL;

    /** Label with the Service's name. */
    public static final String SERVICE_NAME_LABEL = ServiceL2Status.SERVICE_NAME_LABEL;

    /** Label with the Service's namespace. */
    public static final String SERVICE_NAMESPACE_LABEL = ServiceL2Status.SERVICE_NAMESPACE_LABEL;

    private @Nullable Status status;

    /** Null between the creation of the object and the first write of its status. */
    @JsonPropertyDescription("Where the Service is announced.")
    public @Nullable Status getStatus() {
        return status;
    }

    public void setStatus(@Nullable Status status) {
        this.status = status;
    }

    /** It may have been stored without a schema. */
    @JsonSetter("status")
    void readStatus(JsonNode stored) {
        status = stored.isObject() ? new LenientRecordReader().read(Status.class, "status", stored) : null;
    }

    /** Node and Service never change. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    public record Status(
            @JsonPropertyDescription("The node that announces the Service.")
            @ValidationRule(value = "self == oldSelf", message = "node cannot be changed")
            String node,

            @JsonPropertyDescription("The Service's name.")
            @ValidationRule(value = "self == oldSelf", message = "serviceName cannot be changed")
            String serviceName,

            @JsonPropertyDescription("The Service's namespace.")
            @ValidationRule(value = "self == oldSelf", message = "serviceNamespace cannot be changed")
            String serviceNamespace,

            @JsonPropertyDescription(
                    "Names of the BGPPeers that should receive the routes, whether or not their sessions"
                            + " are established.")
            List<String> peers) {}
}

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

/** The ServiceBGPStatus custom resource, in which a speaker lists the peers that its node announces a Service to. */
@JsonClassDescription("Reports the routers to which one node announces a Service. Written by the speaker on that node.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("servicebgpstatuses")
@Singular("servicebgpstatus")
@AdditionalPrinterColumn(name = "Node", jsonPath = ".status.node")
@AdditionalPrinterColumn(name = "Service Name", jsonPath = ".status.serviceName")
@AdditionalPrinterColumn(name = "Service Namespace", jsonPath = ".status.serviceNamespace")
public final class ServiceBGPStatus extends MetallbResource {
    /** The label that holds the node's name. */
    public static final String NODE_LABEL = ServiceL2Status.NODE_LABEL;

    /** The label that holds the Service's name. */
    public static final String SERVICE_NAME_LABEL = ServiceL2Status.SERVICE_NAME_LABEL;

    /** The label that holds the Service's namespace. */
    public static final String SERVICE_NAMESPACE_LABEL = ServiceL2Status.SERVICE_NAMESPACE_LABEL;

    private @Nullable Status status;

    /** Returns the status, or null if it has not been written yet. */
    @JsonPropertyDescription("Where the Service is announced.")
    public @Nullable Status getStatus() {
        return status;
    }

    public void setStatus(@Nullable Status status) {
        this.status = status;
    }

    /** Reads the status leniently, because it may have been stored without a schema. */
    @JsonSetter("status")
    void readStatus(JsonNode stored) {
        status = stored.isObject() ? new LenientRecordReader().read(Status.class, "status", stored) : null;
    }

    /** The announcement. Its node and Service are immutable. */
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

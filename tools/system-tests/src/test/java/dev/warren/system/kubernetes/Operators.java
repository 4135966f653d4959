package dev.warren.system.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;

/** The objects of the two operators, with the fields that the manifests use; what another is called is in the operators' documentation. */
final class Operators {

    private Operators() {}

    /** Of rabbitmq.com/v1beta1. */
    record RabbitmqCluster(String apiVersion, String kind, ObjectMeta metadata, Broker spec) {}

    record Broker(
            String image,
            int replicas,
            Persistence persistence,
            ResourceRequirements resources,
            BrokerSettings rabbitmq) {}

    record BrokerSettings(String additionalConfig, String envConfig) {}

    record Persistence(Quantity storage, String storageClassName) {}

    /** Of postgresql.cnpg.io/v1, where it is just called Cluster. */
    record PostgresCluster(String apiVersion, String kind, ObjectMeta metadata, Database spec) {}

    record Database(
            int instances,
            boolean enableSuperuserAccess,
            Server postgresql,
            Storage storage,
            ResourceRequirements resources) {}

    record Server(
            @JsonProperty("pg_hba") List<String> hostBasedAuthentication,
            Map<String, String> parameters,
            Synchronous synchronous) {}

    record Synchronous(String method, int number, boolean failoverQuorum) {}

    record Storage(Quantity size, String storageClass) {}
}

using SimGraph.Hosting.Driver.Images;

namespace SimGraph.Hosting.Driver.Systems.Compose.Images;

/// <summary>
/// The images that only observe or administer a system. Proxies, mail servers, Elasticsearch and InfluxDB are not among them, because
/// the answers of an application may depend on those.
/// </summary>
internal static class SideCars
{
    // Each name includes its publisher, because a team's own image may be called "tempo" or "agent" too.
    private static readonly string[] Repositories =
    [
        "apm/apm-server", "beats/filebeat", "beats/metricbeat", "bitnami/grafana", "bitnami/prometheus", "cadvisor/cadvisor",
        "datadog/agent", "datadoghq/agent", "datalust/seq", "datalust/seq-input-gelf", "dotnet/aspire-dashboard", "dotnet/monitor",
        "dotnet/nightly/aspire-dashboard", "elastic/apm-server", "elastic/filebeat", "elastic/kibana", "fluent/fluent-bit",
        "google/cadvisor", "grafana/agent", "grafana/alloy", "grafana/grafana", "grafana/grafana-enterprise", "grafana/grafana-oss",
        "grafana/loki", "grafana/mimir", "grafana/otel-lgtm", "grafana/promtail", "grafana/pyroscope", "grafana/tempo",
        "jaegertracing/all-in-one", "jaegertracing/jaeger", "jaegertracing/jaeger-agent", "jaegertracing/jaeger-collector",
        "jaegertracing/jaeger-query", "kbudde/rabbitmq-exporter", "kibana/kibana", "library/kibana", "nginx/nginx-prometheus-exporter",
        "oliver006/redis_exporter", "opensearchproject/opensearch-dashboards", "opentelemetry-collector-releases/opentelemetry-collector",
        "opentelemetry-collector-releases/opentelemetry-collector-contrib", "openzipkin/zipkin", "openzipkin/zipkin-slim",
        "otel/opentelemetry-collector", "otel/opentelemetry-collector-contrib", "percona/mongodb_exporter", "prom/alertmanager",
        "prom/blackbox-exporter", "prom/mysqld-exporter", "prom/node-exporter", "prom/prometheus", "prom/pushgateway",
        "prometheus/alertmanager", "prometheus/node-exporter", "prometheus/prometheus", "prometheuscommunity/postgres-exporter",

        "amir20/dozzle", "containrrr/watchtower", "dbeaver/cloudbeaver", "dbgate/dbgate", "dpage/pgadmin4", "joeferner/redis-commander",
        "kafbat/kafka-ui", "library/adminer", "library/mongo-express", "library/phpmyadmin", "obsidiandynamics/kafdrop",
        "phpmyadmin/phpmyadmin", "portainer/portainer", "portainer/portainer-ce", "provectuslabs/kafka-ui", "redis/redisinsight",
        "rediscommander/redis-commander", "redislabs/redisinsight", "redpandadata/console", "sosedoff/pgweb", "swaggerapi/swagger-ui",
        "crystaldba/postgres-mcp", "tchiotludo/akhq", "xabarilcoding/healthchecksui",
    ];

    /// <summary>A mirror may add folders before the publisher.</summary>
    public static bool Contains(string? image) => ImageName.Parse(image ?? string.Empty) is { } name
        && Repositories.Any(known => $"/library/{name.Repository}".EndsWith($"/{known}", StringComparison.Ordinal));
}

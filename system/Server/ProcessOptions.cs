using SimGraph.Http.Monitoring;
using SimGraph.Server.Telemetry;

namespace SimGraph.Server;

/// <summary>The logging and monitoring settings of a node or a read replica. An OTLP signal that is null is not exported.</summary>
internal sealed record ProcessOptions(
    ServerLogging Logging, TaskGrowthOptions TaskGrowth, OtlpSignal? Metrics, OtlpSignal? Traces, IReadOnlyList<string> UnknownVariables);

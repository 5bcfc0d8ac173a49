using System.Diagnostics.Tracing;
using Microsoft.Extensions.Logging;

namespace SimGraph.Server.Telemetry;

/// <summary>Logs failed exports, which the exporter reports only as events. Their payload may hold credentials, and is left out.</summary>
internal sealed class OtlpFailureListener(ILogger logger) : EventListener
{
    private const long PauseMs = 60_000;
    private long _silentUntil;

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == "OpenTelemetry-Exporter-OpenTelemetryProtocol")
        {
            EnableEvents(eventSource, EventLevel.Warning);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        long now = Environment.TickCount64;
        long until = Interlocked.Read(ref _silentUntil);
        if (now >= until && Interlocked.CompareExchange(ref _silentUntil, now + PauseMs, until) == until)
        {
            ServerLog.ExportFailed(logger, eventData.EventName);
        }
    }
}

using Microsoft.Extensions.Logging;
using SimGraph.Replication.Fanout.Health;
using SimGraph.Runtime.Network;

namespace SimGraph.Server;

/// <summary>The log messages of the server; event ids 7000 to 7099.</summary>
internal static partial class ServerLog
{
    [LoggerMessage(EventId = 7001, Level = LogLevel.Warning,
        Message = "The {Port} port at {Address} bypasses this node's {Protection}: every machine that reaches it can {Access}. "
            + "Use {Option}, or keep the port inside a trusted network")]
    public static partial void BypassesProtection(
        ILogger logger, string port, NetworkAddress address, string protection, string access, string option);

    [LoggerMessage(EventId = 7002, Level = LogLevel.Information, Message = "Read replica {Replica} has applied entry {Applied} of "
        + "{Known}, follows {Source}, is {Health} to it, found {Gaps} holes")]
    public static partial void Position(
        ILogger logger, string replica, ulong applied, ulong known, NetworkAddress source, ReplicaHealth health, long gaps);

    [LoggerMessage(EventId = 7003, Level = LogLevel.Information, Message = "HTTP listens at {Scheme}://{Address}")]
    public static partial void ServesHttp(ILogger logger, string scheme, NetworkAddress address);

    [LoggerMessage(EventId = 7004, Level = LogLevel.Warning, Message = "The variable {Name} is not an option here, and is ignored")]
    public static partial void UnknownVariable(ILogger logger, string name);

    [LoggerMessage(EventId = 7005, Level = LogLevel.Warning,
        Message = "OTLP export failed ({Reason}): check the collector, OTEL_EXPORTER_OTLP_ENDPOINT and OTEL_EXPORTER_OTLP_PROTOCOL")]
    public static partial void ExportFailed(ILogger logger, string? reason);

    [LoggerMessage(EventId = 7008, Level = LogLevel.Warning,
        Message = "Created the member key {Path}. If the cluster has members on other machines, they all need the same file")]
    public static partial void MemberKeyCreated(ILogger logger, string path);

    [LoggerMessage(EventId = 7009, Level = LogLevel.Warning,
        Message = "The node's port needs no token: remove --open-node-port as soon as all members have the key, and all clients a token")]
    public static partial void NodePortOpen(ILogger logger);

    [LoggerMessage(EventId = 7011, Level = LogLevel.Warning, Message = "Check the device, because {Hang}")]
    public static partial void DiskHangs(ILogger logger, string hang);

    [LoggerMessage(EventId = 7010, Level = LogLevel.Information,
        Message = "The forwarding port at {Address} stays closed; --publish-writes opens it")]
    public static partial void ForwardingClosed(ILogger logger, NetworkAddress address);
}

namespace SimGraph.Server;

/// <summary>The console formatters, by their names in .NET.</summary>
internal enum LogFormat
{
    Simple,
    Json,
    Systemd,
}

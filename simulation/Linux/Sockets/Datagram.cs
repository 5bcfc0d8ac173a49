namespace SimGraph.Hosting.Linux.Sockets;

/// <summary>A UDP packet.</summary>
internal sealed record Datagram(uint Source, int SourcePort, uint Target, int TargetPort, byte[] Bytes)
{
    /// <summary>The largest payload over IPv4.</summary>
    public const int BytesMax = 65_507;
}

using System.Collections.Immutable;
using SimGraph.Runtime.Network;

namespace SimGraph.Server.Http;

/// <summary>The HTTP settings of a node.</summary>
/// <param name="Address">The address to listen on.</param>
/// <param name="IsAudited">Whether changes are recorded in the audit log.</param>
/// <param name="HostNames">Additional host names that browsers may use.</param>
/// <param name="TokensPath">The token file; null if clients need no token.</param>
internal sealed record HttpFrontOptions(NetworkAddress Address, bool IsAudited, ImmutableArray<string> HostNames, string? TokensPath)
{
    /// <summary>Whether the node's own port accepts members and clients that present nothing, although there are tokens.</summary>
    public bool IsNodePortOpen { get; init; }
}

using SimGraph.Runtime;

namespace SimGraph.Tests.Conformance;

/// <summary>Two servers, a client, and a name service that the test controls.</summary>
/// <param name="Client">The platform that connects by name.</param>
/// <param name="Servers">The platforms that listen.</param>
/// <param name="Hosts">The address of each server, in ordinal order.</param>
/// <param name="SetName">Maps a name to hosts.</param>
/// <param name="SilenceNames">Makes all later lookups hang.</param>
public sealed record NamedHosts(
    IPlatform Client, IReadOnlyList<IPlatform> Servers, IReadOnlyList<string> Hosts, Action<string, string[]> SetName,
    Action SilenceNames);

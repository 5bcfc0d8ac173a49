namespace SimGraph.Tests;

/// <summary>A host that no machine can resolve.</summary>
internal static class UnknownHost
{
    /// <summary>
    /// DNS cannot encode the empty label, so the resolver fails without a query. A name server might be slow, or answer for every name.
    /// </summary>
    public const string Name = "no-such-host..invalid";
}

// These tests run against the operating system's resolver and against the simulator.

using SimGraph.Runtime;
using SimGraph.Runtime.Network;
using Xunit;

namespace SimGraph.Tests.Conformance;

/// <summary>The contract of <see cref="INameResolver"/>.</summary>
public abstract class NameConformance
{
    /// <summary>A name that the platform can resolve.</summary>
    protected abstract string NameOf(IPlatform platform);

    protected abstract void Run(Func<IPlatform, Task> body);

    [Fact]
    public void A_known_name_resolves_to_distinct_sorted_hosts() => Run(async platform =>
    {
        IReadOnlyList<string> hosts = await platform.Names.ResolveAsync(NameOf(platform), CancellationToken.None);
        Assert.NotEmpty(hosts);
        Assert.Equal(hosts.Distinct().Order(StringComparer.Ordinal), hosts);
    });

    [Fact]
    public void An_address_resolves_to_itself() => Run(async platform =>
    {
        Assert.Equal(["192.0.2.7"], await platform.Names.ResolveAsync("192.0.2.7", CancellationToken.None));
        Assert.Equal(["2001:db8::7"], await platform.Names.ResolveAsync("2001:db8::7", CancellationToken.None));
    });

    [Fact]
    public void An_unknown_name_is_unreachable() => Run(async platform =>
    {
        NetworkException failure = await Assert.ThrowsAsync<NetworkException>(
            async () => await platform.Names.ResolveAsync(UnknownHost.Name, CancellationToken.None));
        Assert.Equal(NetworkError.Unreachable, failure.Error);
        Assert.Contains(UnknownHost.Name, failure.Message, StringComparison.Ordinal);
    });

    [Fact]
    public void A_cancelled_lookup_is_cancelled() => Run(async platform =>
        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            async () => await platform.Names.ResolveAsync(NameOf(platform), new CancellationToken(canceled: true))));
}

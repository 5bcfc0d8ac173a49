using SimGraph.Hosting;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the unmodified sample web service and its client while the service's machine fails.</summary>
[Nightly("hosting")]
public sealed class ShopSampleTests(PatchingFixture fixture)
{
    [Fact]
    public Task The_fixed_shop_does_not_oversell_even_if_it_crashes() =>
        new HostedWorld { Runtime = fixture.Runtime, RunLimit = RealTime.NoTimeout }
            .Add("shop", Sample("Shop", "--urls", "http://0.0.0.0:80", "--fixed=true"), isUnreliable: true)
            .Add("me", Sample("ShopClient", "shop", "20000"))
            .ExploreAsync(seeds: 10, fromSeed: 1, TestContext.Current.CancellationToken);

    private static HostedProgram Sample(string name, params string[] arguments) => new(BuiltPrograms.Sample(name), arguments);
}

using SimGraph.Hosting;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// Code of docs/guide/compose.md, for the compiler. It finds a bug, so it is no test of this project; <c>HostedProgramTests</c> runs the
/// same programs.
/// </summary>
#pragma warning disable xUnit1000, xUnit1051 // xunit shall not find it, and readers need no token.
internal sealed class HostingExample
{
    [Fact]
    public Task The_shop_sells_what_it_has() => new HostedWorld()
        .Add("shop", new HostedProgram("Shop.dll", "--urls", "http://0.0.0.0:80"), isUnreliable: false)
        .Add("me", new HostedProgram("ShopClient.dll", "shop"))
        .ExploreAsync(seeds: 100);
}

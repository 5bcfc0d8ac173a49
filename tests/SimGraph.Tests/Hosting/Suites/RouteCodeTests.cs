using System.Runtime.CompilerServices;
using SimGraph.Hosting.Suites.Driver.Results;
using SimGraph.Rules.Calls;
using SimGraph.Simulation.Trace;
using Xunit;

namespace SimGraph.Tests.Hosting.Suites;

public sealed class RouteCodeTests
{
    private interface IPrices
    {
        int Read();
    }

    [Fact]
    public void A_hash_depends_on_what_a_handler_reaches_and_not_on_its_position()
    {
        using var graph = new CallGraph([typeof(RouteCodeTests).Assembly.Location]);
        SourceFrame[] frames = MapRoutes([new Prices()]);

        ulong[] hashes = CodeHashes.OfRoutes(graph, frames.Select(ObservedCall[] (frame) => [new("SELECT", "SELECT") { Stack = [frame] }]));

        Assert.Equal(hashes[0], hashes[1]);
        Assert.NotEqual(hashes[0], hashes[2]);
        Assert.NotEqual(hashes[4], hashes[5]);
        Assert.Contains(graph.ReachedFrom([frames[3]]), static callee => callee.DeclaringType.Name == nameof(Prices));
    }

    private static SourceFrame[] MapRoutes(IPrices[] prices)
    {
        List<SourceFrame> frames = [];
        frames.Add(Map(static async () => await Task.Run(
            static async () => await Task.FromResult(10))));
        frames.Add(Map(static async () => await Task.Run(
            static async () => await Task.FromResult(10))));
        frames.Add(Map(static async () => await Task.Run(
            static async () => await Task.FromResult(11))));
        frames.Add(Map(() => prices[0].Read()));
        frames.Add(Map(static () => "stock<1"));
        frames.Add(Map(static () => "stock<2"));
        return [.. frames];
    }

    private static SourceFrame Map(Delegate handler, [CallerLineNumber] int line = 0) =>
        StackCapture.FrameOf(handler.Method, "Shop.cs", line);

    private sealed class Prices : IPrices
    {
        public int Read() => 1;
    }
}

using System.Reflection;
using System.Runtime.CompilerServices;
using SimGraph.Simulation.Kernel.Tasks;
using Xunit;

namespace SimGraph.Tests.Simulation;

public sealed class InnerFramesTests
{
    [Fact]
    public void A_method_is_found_at_every_depth() =>
        Assert.All(Enumerable.Range(0, 100), static depth => Assert.Equal(nameof(FindSelfFrom), FindSelfFrom(depth)));

    [Fact]
    public void The_search_ends_with_the_stack() => Assert.Null(InnerFrames.Find(static _ => false));

    // Without optimization, no call is inlined or becomes a jump.
    [MethodImpl(MethodImplOptions.NoOptimization | MethodImplOptions.NoInlining)]
    private static string? FindSelfFrom(int depth) => Descend(depth)?.Name;

    [MethodImpl(MethodImplOptions.NoOptimization | MethodImplOptions.NoInlining)]
    private static MethodBase? Descend(int depth) =>
        depth > 0 ? Descend(depth - 1) : InnerFrames.Find(static method => method.Name == nameof(FindSelfFrom));
}

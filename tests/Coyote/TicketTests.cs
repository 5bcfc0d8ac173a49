using SimGraph.Coyote;
using Xunit;

namespace SimGraph.Tests.CoyotePackage;

/// <summary>The example of docs/coyote.md, with the default options.</summary>
public sealed class TicketTests
{
    [Fact]
    public void Tickets_are_unique() => CoyoteTest.Run(async platform =>
    {
        var tickets = new Tickets();
        int[] taken = await Task.WhenAll(Task.Run(tickets.Take), Task.Run(tickets.Take));
        Assert.NotEqual(taken[0], taken[1]);
    });

    private sealed class Tickets
    {
        private int _next;

        internal int Take() => Interlocked.Increment(ref _next);
    }
}

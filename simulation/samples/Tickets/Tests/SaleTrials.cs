using SimGraph.Regression;
using Xunit;

namespace Tickets.Tests;

/// <summary>Fails until the bug is repaired. As a class of its own, it has its own database, in which no seat is sold yet.</summary>
public sealed class SaleTrials(TicketsFactory factory) : IClassFixture<TicketsFactory>
{
    [Fact]
    public Task Sales_survive_overlaps_and_failures() =>
        Trials.RunAsync("POST /shows/{id}/tickets", new SaleTests(factory).A_sale_takes_one_seat, new() { DisposableDatabase = true });
}

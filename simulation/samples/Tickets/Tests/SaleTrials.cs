using SimGraph.Regression;
using Xunit;

namespace Tickets.Tests;

// This test fails until the bug is repaired. Only `dotnet test -p:Regression=true` compiles it.
public sealed partial class SaleTests
{
    [Fact]
    public Task Sales_survive_overlaps_and_failures() =>
        Trials.RunAsync("POST /shows/{id}/tickets", A_sale_takes_one_seat, new() { DisposableDatabase = true });
}

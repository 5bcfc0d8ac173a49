using SimGraph.Hosting;
using SimGraph.Hosting.Faults;
using SimGraph.Simulation.Faults;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// Code of docs/guide/compose.md, for the compiler. It needs the reader's own Compose file, so it is no test of this project.
/// </summary>
#pragma warning disable xUnit1000, xUnit1051 // xunit shall not find it, and readers need no token.
internal sealed class ComposeTestExample
{
    [Fact]
    public Task Each_order_is_charged_once() =>
        new HostedWorld(HostedSystem.Load("../../../../compose.yaml")).ExploreAsync(seeds: 100);

    [Fact]
    public async Task A_lost_answer_causes_no_second_charge()
    {
        var world = new HostedWorld(HostedSystem.Load("../../../../compose.yaml"));
        var failure = new HostedCase
        {
            Seed = 7UL,
            Faults =
            [
                new HostedFault(MachineFaultKind.LoseInFlight, "payments", TimeSpan.Zero) { Event = "answer" },
            ],
        };
        await world.ReplayAsync(failure, CancellationToken.None);
    }
}

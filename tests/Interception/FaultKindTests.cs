using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;
using static SimGraph.Simulation.Faults.MachineFaultKind;

namespace SimGraph.Tests.Interception;

/// <summary>The uncommon kinds of <see cref="RandomFaults"/> reach ordinary code, and end with the call.</summary>
public sealed class FaultKindTests
{
    [Theory]
    [InlineData(LoseInFlight, "failed call that has had its effect")]
    [InlineData(ResetConnections, "failed call")]
    [InlineData(OneWayCut, "slow call")]
    [InlineData(Split, "slow call")]
    [InlineData(DnsFailure, "failed call")]
    [InlineData(DnsStall, "slow call")]
    [InlineData(DeadAddress, "slow call")]
    [InlineData(ClockJump, "wrong clock")]
    [InlineData(ClockDrift, "wrong clock")]
    [InlineData(OutputStall, "slow print")]
    [InlineData(StatError, "missing file")]
    [InlineData(Wipe, "missing file")]
    [InlineData(PowerLossOfAll, "second start")]
    [InlineData(StartTwice, "second start")]
    public void A_fault_has_its_effect(MachineFaultKind kind, string effect) =>
        Assert.Contains(Enumerable.Range(1, 5), seed => EffectsOf(kind, (ulong)seed).Contains(effect));

    [Fact]
    public void No_effect_appears_without_its_fault() => Assert.Empty(EffectsOf(WriteError, seed: 1));

    private static HashSet<string> EffectsOf(MachineFaultKind kind, ulong seed)
    {
        (HashSet<string> effects, HashSet<Guid> received, int starts) = ([], [], 0);
        Runs.Passing(
            async (world, harness) =>
            {
                (Machine server, Machine client) = (world.AddMachine("server", new()), world.AddMachine("client", new()));
                server.Boot((_, stop) =>
                {
                    var shop = WebApplication.Create();
                    shop.MapPost("/{id}", async (Guid id) => await Task.Delay(received.Add(id) ? 200 : 0));
                    return shop.RunAsync(stop);
                });
                await Task.Delay(1000);
                client.Boot(async (_, stop) =>
                {
                    await (starts++ == 0 ? File.WriteAllTextAsync("/state", "1", stop) : Task.FromResult(effects.Add("second start")));
                    for (; ; await Task.Delay(50, stop))
                    {
                        await ObserveAsync(world, received, effects);
                    }
                });
                await Task.Delay(1000);

                await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(10), [server, client], new() { Kinds = [kind] });

                Assert.InRange((client.Clock.WallTime - harness.Clock.GetUtcNow()).Duration().TotalSeconds, 0, 0.1);
                Assert.True(server.IsOn && client.IsOn);
            },
            seed);
        return effects;
    }

    private static async Task ObserveAsync(World world, HashSet<Guid> received, HashSet<string> effects)
    {
        (TimeSpan start, Guid id) = (world.Now, Guid.NewGuid());
        void Note(bool isSeen, string effect) => effects.UnionWith(isSeen ? [effect] : []);
        Note(DateTimeOffset.UtcNow != World.Epoch + start, "wrong clock");
        Console.WriteLine("calling");
        Note(world.Now > start, "slow print");
        Note(!File.Exists("/state"), "missing file");
        try
        {
            using var http = new HttpClient { Timeout = TimeSpan.FromMilliseconds(400) };
            using HttpResponseMessage response = await http.PostAsync($"http://server/{id}", null);
        }
        catch (HttpRequestException)
        {
            Note(true, "failed call");
            Note(received.Contains(id), "failed call that has had its effect");
        }
        catch (TaskCanceledException)
        {
            Note(true, "slow call");
        }
    }
}

using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans;
using Orleans.Hosting;
using Orleans.Runtime;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A grain that counts its calls.</summary>
public interface ICounterGrain : IGrainWithIntegerKey
{
    /// <summary>Adds one, and returns the count.</summary>
    Task<int> AddAsync();
}

/// <summary>Three silos of Orleans, unchanged, under random faults.</summary>
public sealed class OrleansTests
{
    [Fact]
    public void Each_grain_has_one_activation_after_the_faults() => PackageTest.Passes(
        static async (world, harness) =>
        {
            // A silo that is stopped during its start leaves its loops and sockets.
            world.Accept("Orleans.*", "timer of Orleans.*", "*socket of port*");

            // The first silo has the table of members in its memory, so only the others fail.
            Machine[] silos = [.. Enumerable.Range(1, 3).Select(number => world.AddMachine($"silo{number}", new MachineOptions()))];
            var grains = new TaskCompletionSource<IGrainFactory>();
            foreach (Machine silo in silos)
            {
                // Orleans does not observe the tasks of calls that a fault has broken, and ends a silo that the others have given up.
                silo.ExpectsTaskFailure = static _ => true;
                silo.ExpectsFailure = static failure => failure.Message.Contains("told I am dead", StringComparison.Ordinal);
                silo.Boot((_, stop) => RunSiloAsync(grains, stop));
                await grains.Task;
            }

            await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(10), silos[1..]);
            await Task.Delay(TimeSpan.FromMinutes(3));

            IGrainFactory factory = await grains.Task;
            int[] counts = await Task.WhenAll(Enumerable.Range(0, 20).Select(call => factory.GetGrain<ICounterGrain>(call / 2).AddAsync()));
            Assert.All(counts.Chunk(2), static pair => Assert.Equal([1, 2], pair.Order()));
            Array.ForEach(silos, static silo => silo.Crash());
        });

    private static async Task RunSiloAsync(TaskCompletionSource<IGrainFactory> grains, CancellationToken stop)
    {
        static IPAddress AddressOf(string machine) => Dns.GetHostAddresses(machine)[0];
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.UseOrleans(static silo => silo.UseDevelopmentClustering(new IPEndPoint(AddressOf("silo1"), 11111))
            .ConfigureEndpoints(AddressOf(Environment.MachineName), siloPort: 11111, gatewayPort: 30000));
        using IHost host = builder.Build();
        try
        {
            await host.StartAsync(stop);
            grains.TrySetResult(host.Services.GetRequiredService<IGrainFactory>());
            await host.WaitForShutdownAsync(stop);
        }
        catch (Exception failure) when (failure is OperationCanceledException or OrleansLifecycleCanceledException)
        {
            // The silo was stopped while it started.
        }
    }
}

internal sealed class CounterGrain : Grain, ICounterGrain
{
    private int _count;

    public async Task<int> AddAsync()
    {
        int before = _count;
        await Task.Delay(5);
        return _count = before + 1;
    }
}

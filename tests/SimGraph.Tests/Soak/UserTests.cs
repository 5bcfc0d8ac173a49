using System.Collections.Immutable;
using SimGraph.Runtime;
using SimGraph.Runtime.Disk;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Faults;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Testing;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>Tests as a user writes them. Only the class that <see cref="UserAssembly"/> emits inherits them, so xunit runs none.</summary>
public abstract class UserTests(ITestOutputHelper output)
{
    public static TheoryData<int> Counts => [2, 3];

    /// <summary>A server that fails if it finds the file of an earlier start empty, which only a power loss can cause.</summary>
    public static void RunStore(bool flushes) => SimulationTest.Run(StoreOf(flushes), options: new() { Seeds = 30, Jobs = 1 });

    public static Func<World, IPlatform, Task> StoreOf(bool flushes) => async (world, harness) =>
    {
        Machine server = world.AddMachine("server", new());
        bool isWritten = false;
        server.Boot(async (platform, stop) =>
        {
            await using IFile file = await platform.Disk.OpenAsync("file", FileOpenMode.OpenOrCreate, default);
            Assert.False(isWritten && file.Length == 0, "the write is lost");
            await file.WriteAsync(0, "x"u8.ToArray(), default);
            if (flushes)
            {
                await file.FlushAsync(default);
                await platform.Disk.FlushDirectoryAsync("", default);
            }

            isWritten = true;
            await platform.Clock.DelayAsync(TimeSpan.FromHours(1), stop);
        });
        await RandomFaults.RunAsync(world, harness, TimeSpan.FromSeconds(20), server);
        await server.StopAsync(TimeSpan.FromSeconds(9));
    };

    public static async Task VisitHashedPeersAsync(World world, IPlatform harness)
    {
        foreach (string peer in Enumerable.Range(1, 20).Select(static number => $"{number}").ToImmutableHashSet())
        {
            await world.AddMachine(peer, new()).Boot((p, stop) => p.Clock.DelayAsync(TimeSpan.FromSeconds(int.Parse(peer)), stop)).Exited;
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Store(bool flushes) => RunStore(flushes);

    [Fact]
    public void Peers() => SimulationTest.Run(VisitHashedPeersAsync);

    [Theory]
    [MemberData(nameof(Counts))]
    public async Task Awaiting(int count)
    {
        await Task.Yield();
        output.WriteLine("begins");
        SimulationTest.Run(async (world, _) => world.Count("count", count));
    }

    [Fact]
    public void Expecting() =>
        Assert.Throws<SimulationFailedException>(() => SimulationTest.Run((_, _) => throw new IOException()));

    [Fact]
    public void Scoped()
    {
        using var stream = new MemoryStream([7]);
        for (int i = 0; i < 2; i++)
        {
            SimulationTest.Run(async (_, _) => Assert.InRange(i, 0, stream.Length));
        }
    }

    [Fact]
    public void Broken()
    {
        Assert.Fail("no server");
        RunStore(flushes: true);
    }

    [Fact]
    public void Ordinary() => Assert.Fail("a test without a scenario must not be invoked");
}

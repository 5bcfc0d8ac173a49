using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging.Abstractions;
using SimGraph.Runtime.Production;
using Xunit;

namespace SimGraph.FaultWitness;

/// <summary>Runs a <see cref="Witness"/> on the real platform, as a program or as a test.</summary>
public static class Program
{
    /// <param name="args">The role, followed by symptoms to print at once.</param>
    public static async Task Main(string[] args)
    {
        using var stop = new CancellationTokenSource();
        using var signal = PosixSignalRegistration.Create(PosixSignal.SIGTERM, context =>
        {
            context.Cancel = true;
            stop.Cancel();
        });
        Array.ForEach(args[1..], Console.WriteLine);
        await RunAsync(args[0], stop.Token);
    }

    [Fact]
    public static Task WorkloadAsync() => RunAsync("m", CancellationToken.None);

    private static Task RunAsync(string role, CancellationToken stop) => new Witness(
        new ProductionPlatform(role, new SocketNetwork(), new FileSystemDisk("/simgraph-witness"), NullLoggerFactory.Instance),
        Console.WriteLine).RunAsync(stop);
}

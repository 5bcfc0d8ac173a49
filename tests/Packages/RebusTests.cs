using Rebus.Activation;
using Rebus.Bus;
using Rebus.Config;
using Rebus.Transport.FileSystem;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>Rebus with its transport of files. It flushes no message, so a sent one survives a crash, but not a power loss.</summary>
public sealed class RebusTests
{
    private const string Folder = "/queues", Queue = "orders", Lost = "the power loss has destroyed a sent message";

    private static readonly ExpectedFailure Bug = new("scenario.TrueException", Lost);

    [Fact]
    public void A_power_loss_destroys_sent_messages() => PackageTest.Finds(Bug, static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        Assert.Empty(await LostByAsync(server, "crash", server.Crash));
        Assert.True(await LostByAsync(server, "power loss", server.PowerLoss) is [], Lost);
    });

    [Fact]
    public void Only_the_package_that_the_project_names_is_code_under_test()
    {
        RunResult result = new World(new WorldOptions { Seed = 1 }).Run(static (world, _) =>
        {
            Machine server = world.AddMachine("server", new MachineOptions());
            GC.KeepAlive(new NLog.LogFactory().GetCurrentClassLogger());
            return LostByAsync(server, "crash", server.Crash);
        });

        Assert.Equal(typeof(IBus).Assembly, Assert.Single(result.Reached).Bridge.Assembly);
    }

    private static async Task<string[]> LostByAsync(Machine server, string name, Action fault)
    {
        string[] orders = [.. Enumerable.Range(1, 10).Select(number => $"order {number} before the {name}")];
        var sent = new TaskCompletionSource();
        server.Boot(async (_, stop) =>
        {
            // Without a worker, the messages stay in the queue.
            using var handlers = new BuiltinHandlerActivator();
            IBus bus = Configure.With(handlers).Transport(static files => files.UseFileSystem(Folder, Queue)).Create().Bus;
            foreach (string order in orders)
            {
                await bus.SendLocal(order);
            }

            sent.SetResult();
            await Task.Delay(Timeout.Infinite, stop);
        });
        await sent.Task;
        fault();

        List<string> handled = [];
        server.Boot(async (_, stop) =>
        {
            using var handlers = new BuiltinHandlerActivator();
            handlers.Handle<string>(order =>
            {
                handled.Add(order);
                return Task.CompletedTask;
            });
            Configure.With(handlers).Transport(static files => files.UseFileSystem(Folder, Queue)).Start();
            await Task.Delay(Timeout.Infinite, stop);
        });
        await Task.Delay(TimeSpan.FromSeconds(10));
        await server.StopAsync(TimeSpan.FromSeconds(90));
        return [.. orders.Except(handled)];
    }
}

using LiteDB;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>A file of LiteDB. It does not flush its log to the disk, so an insert survives a crash, but not a power loss.</summary>
public sealed class LiteDbTests
{
    private const string DataFile = "orders.db", Lost = "the power loss has destroyed an inserted document";

    private static readonly ExpectedFailure Bug = new("scenario.TrueException", Lost);

    [Fact]
    public void A_power_loss_destroys_documents() => PackageTest.Finds(Bug, static async (world, _) =>
    {
        Machine server = world.AddMachine("server", new MachineOptions());
        Assert.Null(await DamageOfAsync(server, server.Crash));
        string? damage = await DamageOfAsync(server, server.PowerLoss);
        Assert.True(damage is null, $"{Lost}: {damage}");
    });

    private static async Task<string?> DamageOfAsync(Machine server, Action fault)
    {
        List<int> inserted = [];
        server.Boot(async (_, stop) =>
        {
            using var database = new LiteDatabase(DataFile);
            for (ILiteCollection<BsonDocument> orders = database.GetCollection("orders", BsonAutoId.Int32); ; await Task.Delay(50, stop))
            {
                inserted.Add(orders.Insert(new BsonDocument { ["text"] = new string('x', 1000) }).AsInt32);
            }
        });
        await Task.Delay(Random.Shared.Next(500, 1000)); // Unseeded: the run seeds it.
        fault();
        Assert.NotEmpty(inserted);

        var damage = new TaskCompletionSource<string?>();
        server.Boot((_, stop) =>
        {
            damage.SetResult(FindDamage(inserted));
            return Task.Delay(Timeout.Infinite, stop);
        });
        string? found = await damage.Task;
        if (found is null)
        {
            await server.StopAsync(TimeSpan.FromSeconds(60));
        }

        return found;
    }

    private static string? FindDamage(List<int> inserted)
    {
        try
        {
            using var database = new LiteDatabase(DataFile);
            int missing = inserted.Except(database.GetCollection("orders").FindAll().Select(static order => order["_id"].AsInt32)).Count();
            return missing == 0 ? null : $"{missing} of {inserted.Count} are missing";
        }
        catch (LiteException corruption)
        {
            return corruption.Message;
        }
    }
}

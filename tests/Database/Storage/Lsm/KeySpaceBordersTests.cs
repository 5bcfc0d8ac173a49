using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Lsm;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

public sealed class KeySpaceBordersTests
{
    [Fact]
    public void Data_appended_between_frequently_updated_keys_is_rarely_rewritten()
    {
        LsmStatistics? statistics = null;
        RunResult result = Worlds.Run(1, async (world, _) => await world.AddMachine("m", new MachineOptions()).Boot(async (platform, _) =>
        {
            var options = new LsmOptions { MemtableBytes = 16 << 10, TableBytes = 16 << 10, LevelOneBytes = 64 << 10, Compress = false };
            await using TreeLab lab = await TreeLab.OpenAsync(platform, options: options);
            for (int i = 0; i < 1500; i++)
            {
                await lab.ApplyAsync(new("counter", $"{i}"), new($"node{i:D5}", new string('x', 1000)), new($"session{i % 7}", $"{i}"));
            }

            statistics = lab.Tree.Statistics;
            await lab.AssertIsSoundAsync();
            await lab.AssertEqualsModelAsync();
        }).Exited);
        Assert.Null(result.Violation);
        Assert.InRange(statistics!.BytesCompactedWritten, 1, statistics.BytesFlushed / 2);
    }
}

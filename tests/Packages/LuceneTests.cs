using Lucene.Net.Documents;
using Lucene.Net.Index;
using Lucene.Net.Search;
using Lucene.Net.Store;
using Lucene.Net.Util;
using SimGraph.Simulation.Kernel;
using Xunit;

namespace SimGraph.Tests.Packages;

/// <summary>An index of Lucene.NET in its default kind of directory, on a machine that loses power while it commits.</summary>
public sealed class LuceneTests
{
    [Fact]
    public void Committed_documents_are_found_after_a_power_loss() => PackageTest.Passes(static async (world, _) =>
    {
        List<string> committed = [];
        Machine server = world.AddMachine("server", new MachineOptions());
        server.Boot((_, stop) => KeepIndexingAsync(committed, stop));
        await Task.Delay(Random.Shared.Next(1000, 2000)); // Unseeded: the run seeds it.
        server.PowerLoss();

        int beforePowerLoss = committed.Count;
        server.Restart();
        await Task.Delay(TimeSpan.FromSeconds(1));
        await server.StopAsync(TimeSpan.FromSeconds(60));
        Assert.InRange(beforePowerLoss, 1, committed.Count - 1);
    });

    private static async Task KeepIndexingAsync(List<string> committed, CancellationToken stop)
    {
        using var directory = FSDirectory.Open("/index");
        using var writer = new IndexWriter(directory, new IndexWriterConfig(LuceneVersion.LUCENE_48, analyzer: null));
        for (; ; await Task.Delay(200, stop))
        {
            using (DirectoryReader reader = writer.GetReader(applyAllDeletes: true))
            {
                var searcher = new IndexSearcher(reader);
                Assert.All(committed, key => Assert.Equal(1, searcher.Search(new TermQuery(new Term("key", key)), 1).TotalHits));
            }

            string next = $"{Guid.NewGuid()}";
            writer.AddDocument([new StringField("key", next, Field.Store.YES)]);
            writer.Commit();
            committed.Add(next);
        }
    }
}

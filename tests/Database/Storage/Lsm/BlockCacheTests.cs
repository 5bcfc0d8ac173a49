using SimGraph.Storage.Lsm.Tables;
using Xunit;

namespace SimGraph.Tests.Storage.Lsm;

public sealed class BlockCacheTests
{
    private static TableBlock Block(int bytes)
    {
        // One entry, one restart point at 0.
        byte[] array = new byte[bytes];
        array[^4] = 1;
        return new TableBlock("file", 0, array, 0, bytes);
    }

    [Fact]
    public void The_cache_stays_within_its_budget_and_keeps_blocks_that_are_read_again()
    {
        var cache = new BlockCache(20_000);
        var blockCache = new TableBlockCache(cache, 1000);
        TableBlock favourite = blockCache.Add(0, Block(1000));
        for (int index = 1; index < 1000; index++)
        {
            blockCache.Add(index, Block(1000));
            Assert.True(cache.Bytes <= cache.CapacityBytes);
            Assert.Same(favourite, blockCache.Find(0));
        }

        Assert.Equal(999, cache.Hits);
        Assert.InRange(cache.Count, 15, 20);
    }

    [Fact]
    public void Each_table_finds_its_own_blocks_only()
    {
        var cache = new BlockCache(100_000);
        TableBlockCache[] tables = [new TableBlockCache(cache, 3), new TableBlockCache(cache, 3)];
        TableBlock first = tables[0].Add(1, Block(100));
        Assert.Null(tables[1].Find(1));
        TableBlock second = tables[1].Add(1, Block(100));
        Assert.Same(first, tables[0].Find(1));
        Assert.Same(second, tables[1].Find(1));
        Assert.Same(second, tables[1].Add(1, Block(100)));
    }

    [Fact]
    public void A_closed_table_releases_its_blocks_and_caches_no_more()
    {
        var cache = new BlockCache(100_000);
        var blockCache = new TableBlockCache(cache, 10);
        var other = new TableBlockCache(cache, 10);
        for (int index = 0; index < 10; index++)
        {
            blockCache.Add(index, Block(100));
            other.Add(index, Block(100));
        }

        blockCache.Close();
        blockCache.Close();
        Assert.Equal(10, cache.Count);
        blockCache.Add(3, Block(100));
        Assert.Null(blockCache.Find(3));
        Assert.Equal(10, cache.Count);
        other.Close();
        Assert.Equal((0, 0), (cache.Count, cache.Bytes));
    }

    [Fact]
    public void A_block_that_would_evict_much_of_the_cache_is_not_cached()
    {
        var cache = new BlockCache(10_000);
        var blockCache = new TableBlockCache(cache, 2);
        blockCache.Add(0, Block(4000));
        Assert.Null(blockCache.Find(0));
        new TableBlockCache(new BlockCache(0), 1).Add(0, Block(16));
    }
}
